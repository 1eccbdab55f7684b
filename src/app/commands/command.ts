/** Something the user can do from anywhere; the key handler, the command list and the help sheet read the same list. */
export interface Command {
  readonly id: string;
  readonly group: 'Edit' | 'Selected element' | 'File' | 'Add' | 'Start from' | 'View' | 'Simulation' | 'Help';
  readonly label: string;
  /** More words by which the command list finds it. */
  readonly words?: string;
  /** It takes elements away: the command list finds it only by how its words begin, never by "let" in "delete". */
  readonly takesAway?: boolean;
  /** "Ctrl+Shift+Z"; on a Mac the command key works as Ctrl. The first is shown in menus. */
  readonly keys: readonly string[];
  /**
   * Works while the user types in a box, because it means nothing there; a single sign is a letter all the same. `live`: only
   * where each letter is stored at once, so that the steps of the design are those of the box.
   */
  readonly whileTyping?: true | 'live';
  /**
   * Where its keys work, if not everywhere: a single key that changes the design or the screen is pressed by mistake in a
   * list, which has letters of its own, and one that takes away wherever no elements are shown.
   */
  readonly keysWork?: 'on elements' | 'outside lists';
  /** Goes on while its keys are held, as steps and zooming do; everything else happens once. */
  readonly isHeld?: boolean;
  /** The browser answers the keys itself with an event of its own, which is listened for elsewhere. */
  readonly byBrowser?: boolean;
  run(): void;
}

/** A global user action. The key handler, the command list and the shortcut help share one list of them. */
export interface Command {
  readonly id: string;
  readonly group: 'Edit' | 'Selected element' | 'File' | 'Add' | 'Start from' | 'View' | 'Simulation' | 'Help';
  readonly label: string;
  /** Additional search terms for the command list. */
  readonly words?: string;
  /** The command deletes elements, so the command list matches it only by word prefix: "let" does not find "delete". */
  readonly isDestructive?: boolean;
  /** The keyboard shortcuts, such as "Ctrl+Shift+Z". On a Mac the command key works as Ctrl. The first is shown in menus. */
  readonly keys: readonly string[];
  /** The shortcut also works in text fields, unless it is a single character. `live`: only in fields that save each keystroke to the design. */
  readonly whileTyping?: true | 'live';
  /** Restricts where the shortcut works: deleting requires visible elements. */
  readonly keysWork?: 'on elements';
  /** Repeats while the keys are held, as for stepping and zooming. Other commands run once. */
  readonly isHeld?: boolean;
  /** The browser fires its own event for the shortcut, which is handled elsewhere. */
  readonly byBrowser?: boolean;
  run(): void;
}

/** The key event of either React or the browser. */
export type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'keyCode' | 'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey'>;

/** The display names of keys. */
const NAMES: Readonly<Record<string, string>> = {
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  ContextMenu: 'Menu',
};

/** The event in the notation of the commands: "Ctrl+Shift+Z", "?", "F8", "Alt+↑". */
export function formatShortcut(press: KeyPress): string {
  const { altKey, ctrlKey, metaKey, shiftKey } = press;
  const key = letterOf(press) ?? (press.key.length === 1 ? press.key.toUpperCase() : press.key);
  const isArrow = key.startsWith('Arrow');
  // Ignore Shift for symbols, because layouts differ in which characters need it. On French keyboards, digits do.
  const isSign = key.length === 1 && !/[A-Z]/.test(key);
  const isHistoryKey = metaKey && isArrow && !shiftKey;
  const parts = [
    ctrlKey || (metaKey && !isHistoryKey) ? 'Ctrl' : '',
    // Cmd with an arrow key navigates the browser history.
    isHistoryKey ? 'Cmd' : '',
    altKey ? 'Alt' : '',
    shiftKey && !isSign ? 'Shift' : '',
    // With Ctrl alone, all four arrows map to the same shortcut.
    isArrow && ctrlKey && !shiftKey ? 'arrow' : (NAMES[key] ?? key),
  ];
  return parts.filter((part) => part !== '').join('+');
}

/**
 * The letter of a key that has typed something else. Many layouts are not Latin, and on a Mac, Option with a letter types a
 * symbol, such as "@", or an accent.
 */
function letterOf({ altKey, ctrlKey, metaKey, code, key, keyCode }: KeyPress): string | undefined {
  const isOther = altKey ? /^([^a-z]|Dead)$/i.test(key) : (ctrlKey || metaKey) && key.length === 1 && key > '~';
  if (!isOther) return undefined;
  // `keyCode` follows the layout. `code` is the position on a US keyboard, where the French A is a Q.
  const letter = String.fromCharCode(keyCode);
  return /[A-Z]/.test(letter) ? letter : /^Key([A-Z])$/.exec(code)?.[1];
}

/** What an Apple keyboard has in place of each key. */
const ON_MAC: readonly (readonly [RegExp, string])[] = [
  [/\bCtrl\b/g, 'Cmd'],
  [/\bAlt\b/g, 'Option'],
  [/\b(Del|Backspace)\b/g, 'Delete'],
  [/\bF\d+\b/g, 'Fn+$&'],
  [/\bHome\b/g, 'Fn+←'],
  [/\bEnd\b/g, 'Fn+→'],
];

/**
 * Shortcuts that are not offered on a Mac: keys that a MacBook lacks or uses for media, Mission Control's arrows, and keys of the
 * browsers' menus. They still work if they reach the page.
 */
const NOT_ON_MAC = /\b(Insert|Menu|Delete|F\d+)$|^Ctrl\+(arrow|Y|Shift\+[AHP])$/;

/** True on macOS, and on an iPad or iPhone, which have the same keyboards. */
export function isMac(): boolean {
  return /^(Mac|iP)/.test(navigator.platform);
}

/** A text with the names that the keys have on this computer. All text that names a modifier or function key passes through it. */
export function labelKeys(text: string): string {
  return isMac() ? ON_MAC.reduce((result, [key, name]) => result.replace(key, name), text) : text;
}

/** Those shortcuts of a command that suit this computer, the preferred one first. */
export function offeredKeys(keys: readonly string[]): readonly string[] {
  return isMac() ? keys.filter((key) => !NOT_ON_MAC.test(key)) : keys;
}

/** The label of the preferred shortcut. */
export function labelShortcut(keys: readonly string[]): string | undefined {
  return offeredKeys(keys).map(labelKeys)[0];
}

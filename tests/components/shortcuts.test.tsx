import { afterEach, expect, test, vi } from 'vitest';
import { commands } from '#app/shell/commands/commands.ts';
import { labelKeys, labelShortcut, offeredKeys } from '#app/ui/keyLabels.ts';

/** What macOS or the menus of its browsers use, and what a MacBook has no key for. */
const TAKEN = [
  /^Cmd\+(Shift\+|Option\+)?([HMNQTW`,]|Space|Tab|Escape|\d)$/,
  /^Cmd\+([LRY[\]←→↑↓]|arrow|Shift\+[ABDIJPR/?[\]]|Option\+.+)$/,
  // These start an accent on the US layout, which would be typed into the box that the command opens.
  /^Option\+[EINU`]$/,
  /\b(Ctrl|Alt|Fn|Insert|Menu|Page\w+)\b/,
];

const withKeys = commands.filter(({ keys }) => keys.length > 0);
const useMac = (): unknown => vi.spyOn(navigator, 'platform', 'get').mockReturnValue('MacIntel');

afterEach(() => vi.restoreAllMocks());

test('each command with a shortcut has one on a Mac, and none that macOS takes or a MacBook lacks', () => {
  useMac();
  expect(withKeys.filter(({ keys }) => labelShortcut(keys) === undefined)).toEqual([]);
  const shown = withKeys.flatMap(({ keys }) => offeredKeys(keys).map(labelKeys));
  expect(shown.filter((label) => TAKEN.some((taken) => taken.test(label)))).toEqual([]);
});

test('no two commands share a shortcut', () => {
  const all = commands.flatMap(({ keys }) => keys);
  expect(all.filter((key, at) => all.indexOf(key) !== at)).toEqual([]);
});

test('keys have the names of the keyboard', () => {
  const text = 'Ctrl+Alt+K, Shift+F3, Del or Alternative';
  vi.spyOn(navigator, 'platform', 'get').mockReturnValue('Win32');
  expect([labelKeys(text), labelShortcut(['F2', 'Enter'])]).toEqual([text, 'F2']);
  useMac();
  expect([labelKeys(text), labelShortcut(['F2', 'Enter'])]).toEqual([
    'Cmd+Option+K, Shift+Fn+F3, Delete or Alternative',
    'Enter',
  ]);
});

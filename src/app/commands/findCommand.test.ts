import { afterEach, expect, test } from 'vitest';
import type { KeyPress } from '../ui/formatShortcut.ts';
import { chooseSingleKeys } from '../ui/singleKeys.ts';
import type { Command } from './command.ts';
import { findCommand } from './findCommand.ts';

const KEYS = {
  'fit-all': ['1', 'Shift+1', 'Ctrl+Shift+H'],
  'fit-selection': ['2', 'Shift+2'],
  'zoom-in': ['+'],
  undo: ['Ctrl+Z'],
  'theme-turn': ['Alt+Shift+D'],
  rename: ['F2'],
  'move-forward': ['Alt+↑'],
  'move-out': ['Alt+Shift+←'],
  'add-to': ['Ctrl+arrow'],
  'link-to': ['L'],
  'move-to': ['Shift+M'],
  'findings-of': ['Ctrl+.'],
  help: ['?'],
  link: ['Alt+L'],
  arrow: ['Alt+A'],
  menu: ['Alt+M'],
};
const commands = Object.entries(KEYS).map(([id, keys]): Command => ({
  id,
  group: 'Edit',
  label: id,
  keys,
  run: () => undefined,
}));
const HELD = { Ctrl: 'ctrlKey', Alt: 'altKey', Shift: 'shiftKey', Cmd: 'metaKey' } as const;

/** Takes the modifiers, the typed character, the physical key and the letter on that key: "Alt+æ KeyQ A". */
function idOf(press: string): string | undefined {
  const [keys = '', code = '', letter = '\0'] = press.split(' ');
  const held = [...keys.matchAll(/(Ctrl|Alt|Shift|Cmd)\+/g)].map(([, word]) => word);
  const event: KeyPress = {
    key: keys.replace(/^((Ctrl|Alt|Shift|Cmd)\+)*/, ''),
    code,
    keyCode: letter.charCodeAt(0),
    ctrlKey: false,
    altKey: false,
    shiftKey: false,
    metaKey: false,
    ...Object.fromEntries(Object.entries(HELD).map(([word, field]) => [field, held.includes(word)])),
  };
  return findCommand(commands, event)?.id;
}

afterEach(() => chooseSingleKeys('on'));

test.each([
  ['a keyboard from America', 'Shift+! Digit1', 'fit-all'],
  ['one from Germany', 'Shift+" Digit2', 'fit-selection'],
  ['one from France, where digits need Shift', 'Shift+1 Digit1', 'fit-all'],
  ['one from Switzerland, where Shift+1 is +', 'Shift++ Digit1', 'zoom-in'],
  ['draw.io', 'Ctrl+Shift+H KeyH', 'fit-all'],
  ['a Greek keyboard', 'Ctrl+ζ KeyZ', 'undo'],
  ['a Mac', 'Alt+Shift+Î KeyD', 'theme-turn'],
  ['a German Mac', 'Alt+@ KeyL L', 'link'],
  ['a French Mac', 'Alt+æ KeyQ A', 'arrow'],
  ['a French Mac, where M is beside L', 'Alt+µ Semicolon M', 'menu'],
  ['a Mac with accents on Option', 'Alt+Dead KeyL', 'link'],
  ['a Mac, with Cmd', 'Cmd+z KeyZ Z', 'undo'],
])('keys of %s', (_whose, press, id) => {
  expect(idOf(press)).toBe(id);
});

test('arrows move with Alt, leave and enter with Shift besides, and add with Ctrl', () => {
  expect(idOf('Alt+ArrowUp')).toBe('move-forward');
  expect(idOf('Alt+Shift+ArrowLeft')).toBe('move-out');
  expect(idOf('Ctrl+ArrowLeft')).toBe('add-to');
});

test.each([
  'Alt+ArrowLeft',
  'Alt+ArrowRight',
  'Cmd+ArrowLeft',
  'Cmd+ArrowRight',
  'Ctrl+l',
  'Ctrl+t',
  'Ctrl+w',
  'Ctrl+n',
])('%s is the browser’s', (press) => {
  expect(idOf(press)).toBeUndefined();
});

test('single-key shortcuts can be turned off, including those with Shift, while others keep working', () => {
  chooseSingleKeys('off');
  for (const press of ['l', 'Shift+M', '1', 'Shift+! Digit1', '?']) expect(idOf(press)).toBeUndefined();
  expect(idOf('F2')).toBe('rename');
  expect(idOf('Ctrl+.')).toBe('findings-of');
});

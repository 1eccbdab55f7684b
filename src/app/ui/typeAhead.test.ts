import { expect, test } from 'vitest';
import { continueTypeAhead, typeAhead } from './typeAhead.ts';

const NAMES = ['IMAP', 'web', 'mail', 'witness', 'Web 2'];

/** Where the focus is after keys that come so many milliseconds one after the other. */
function typed(keys: string, pause = 100, from = 0): (string | undefined)[] {
  // Long after whatever was typed before.
  let time = performance.now() + 1e6 * (typed.count += 1);
  let at = from;
  return [...keys].map((key) => {
    const next = typeAhead({ key, timeStamp: (time += pause) }, NAMES, at);
    at = next ?? at;
    return next === undefined ? undefined : NAMES[next];
  });
}
typed.count = 0;

test('letters in one go are the beginning of one name', () => {
  expect(typed('wit')).toEqual(['web', 'witness', 'witness']);
  expect(typed('web 2')).toEqual(['web', 'web', 'web', 'Web 2', 'Web 2']);
});

test('a letter after a pause, or one that goes on with no name, begins anew', () => {
  expect(typed('wm', 800)).toEqual(['web', 'mail']);
  expect(typed('www')).toEqual(['web', 'witness', 'Web 2']);
  expect(typed('x')).toEqual([undefined]);
});

test('only within a word a letter is none by itself', () => {
  const start = performance.now() + 1e9;
  expect(continueTypeAhead({ key: 'i', timeStamp: start }, NAMES, 0)).toBeUndefined();
  typeAhead({ key: 'w', timeStamp: start }, NAMES, 0);
  expect(continueTypeAhead({ key: 'i', timeStamp: start + 100 }, NAMES, 1)).toBe(3);
  expect(continueTypeAhead({ key: 'ArrowDown', timeStamp: start + 200 }, NAMES, 3)).toBeUndefined();
});

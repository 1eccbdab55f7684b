import { afterEach, expect, test, vi } from 'vitest';
import { savedPanes } from './savedPanes.ts';

afterEach(() => vi.unstubAllGlobals());

const SIZES = '{"left":17.318,"canvas":42.682,"right":40}';

const cases: readonly (readonly [string, string | null, string | null])[] = [
  ['sizes that were left', SIZES, SIZES],
  ['a pane folded away', '{"diagram":0,"details":100}', '{"diagram":0,"details":100}'],
  ['nothing', null, null],
  ['text that was cut off', '{broken', null],
  ['null', 'null', null],
  ['a list', '[50,50]', null],
  ['sizes that are no numbers', '{"left":"50","right":50}', null],
  ['a negative size', '{"left":-50,"right":150}', null],
  ['sizes that leave most of the page empty', '{"left":0,"canvas":0,"right":0}', null],
];

test.each(cases)('sizes of panes, kept as %s', (_what, kept, read) => {
  vi.stubGlobal('localStorage', { getItem: () => kept });
  expect(savedPanes.getItem('columns')).toBe(read);
});

test('a browser that refuses storage remembers no sizes', () => {
  vi.stubGlobal('localStorage', undefined);
  expect(savedPanes.getItem('columns')).toBeNull();
  expect(() => savedPanes.setItem('columns', SIZES)).not.toThrow();
});

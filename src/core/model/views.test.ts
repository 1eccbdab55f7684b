import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { viewStem, whyNotViewName } from './views.ts';

test.each([
  ['After alice fails', 'after-alice-fails'],
  ['../../etc/passwd', 'etc-passwd'],
  ['C:\\Windows\\x.svg', 'c-windows-x-svg'],
  ['..', 'view'],
  ['--check', 'check'],
  ['NUL', 'nul-view'],
  ['Übersicht Straße', 'ubersicht-strasse'],
  ['Схема сетей', 'схема-сетей'],
  ['存储 图', '存储-图'],
])('the view %j is written to %s', (name, stem) => {
  expect(viewStem(name)).toBe(stem);
});

test('any name gives a short file name without separators, which names the view too', async () => {
  await fc.assert(
    fc.property(
      fc.string({
        unit: fc.oneof(fc.constantFrom(...'./\\ \0İßﬁ'), fc.string({ unit: 'grapheme', maxLength: 1 })),
        maxLength: 80,
        size: 'max',
      }),
      (name) => {
        const stem = viewStem(name);
        expect(stem).toMatch(/^[\p{L}\p{N}][\p{L}\p{N}\p{M}-]*$/u);
        expect(Buffer.byteLength(`${stem}.drawio`)).toBeLessThan(255);
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

test.each([
  ['Storage', 'storage'],
  ['a/b', 'a b'],
  ['Café', 'Cafe\u0301'],
  [`${'x'.repeat(60)}1`, `${'x'.repeat(60)}2`],
])('%j and %j cannot both name views, because their files would collide', (one, other) => {
  expect(whyNotViewName(one, [{ name: other }])).toContain('same file name');
});

test('a name must not be blank or that of the unnamed first view', () => {
  expect(whyNotViewName(' ', [])).toBe('A view needs a name.');
  expect(whyNotViewName('Main', [{}])).toBe('Another view is named “Main”.');
  expect(whyNotViewName('Сеть', [{ name: 'Диск' }])).toBeUndefined();
});

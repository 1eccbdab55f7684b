import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { slugOf } from '#core/model/slug.ts';
import { downloadStem } from './downloadName.ts';

test.each([
  ['Größe München', 'größe-münchen'],
  ['Größe München'.normalize('NFD'), 'größe-münchen'],
  ['Хранилище: Москва', 'хранилище-москва'],
  ['東京のストレージ', '東京のストレージ'],
  ['भंडारण', 'भंडारण'],
  ['../a\\b:c*?"<>|. ', 'a-b-c'],
  ['x\u202egnp.exe', 'xgnp-exe'],
  ['NUL', 'nul-design'],
  ['COM¹', 'com¹-design'],
  ['🙂', 'design'],
])('%j is downloaded as %s', (title, stem) => {
  expect(downloadStem(title)).toBe(stem);
});

test('an ASCII title has the name of the folder in its archive', async () => {
  const titles = fc.string({ minLength: 5, maxLength: 90, size: 'max' }).map((rest) => `r0${rest}`);
  await fc.assert(
    fc.property(titles, (title) => {
      expect(downloadStem(title)).toBe(slugOf(title));
    }),
  );
});

test('any title gives a short name that Windows and macOS accept', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary', maxLength: 300, size: 'max' }), (title) => {
      const stem = downloadStem(title);
      expect(stem).toMatch(/^[^\p{C}\s<>:"/\\|?*.]+$/u);
      expect(Buffer.byteLength(stem.normalize('NFD'))).toBeLessThanOrEqual(100);
    }),
  );
});

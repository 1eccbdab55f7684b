import { expect, test } from 'vitest';
import { decodeFile, encodeLike } from './decodeFile.ts';

const TEXT = '{\r\n"title": "Köln 東京 😀"\r\n}';

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16LE', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
  ['UTF-16LE without a byte order mark', Buffer.from(TEXT, 'utf16le')],
  ['UTF-16BE without a byte order mark', Buffer.from(TEXT, 'utf16le').swap16()],
])('%s is read, and written back in the same form', (_what, bytes) => {
  const file = decodeFile(bytes);
  if (!file.ok) throw new Error(file.error);
  expect(file.value.text).toBe(TEXT);
  expect(Buffer.from(encodeLike(file.value, TEXT.replaceAll('\r', '')))).toEqual(bytes);
});

test.each(['é', 'a\0b and more text', '\u001b$B\u001b(B', `${'x'.repeat(31)}東京`, 'a \ufffd'])(
  'valid UTF-8 is read as such: %j',
  (text) => {
    expect(decodeFile(Buffer.from(text))).toMatchObject({ value: { text, encoding: 'utf-8' } });
  },
);

test.each([
  ['Windows-1252', '{\n"title": "K\xf6ln"}', /line 2, column 12. Save it as UTF-8/],
  ['UTF-32', '\xff\xfe\0\0{\0\0\0', /UTF-32/],
  ['cut UTF-16', '\xff\xfe{\0}', /not UTF-8 or UTF-16/],
  ['a PDF', '%PDF-1.7', /PDF/],
  ['a JPEG', '\xff\xd8\xff\xe0', /JPEG/],
  ['gzip', '\x1f\x8b\x08', /gzip/],
])('%s is refused by name', (_what, bytes, message) => {
  expect(decodeFile(Buffer.from(bytes, 'latin1'))).toEqual({ ok: false, error: expect.stringMatching(message) });
});

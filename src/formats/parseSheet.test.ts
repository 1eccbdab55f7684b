import { expect, test } from 'vitest';
import { parseSheet } from './parseSheet.ts';
import { sheetRow } from './sheetRow.ts';

test.each([
  [
    'a\tb\r\nc\td\r\n',
    [
      ['a', 'b'],
      ['c', 'd'],
    ],
  ],
  ['a\rb\n\n\t\n', [['a'], ['b']]],
  ['\uFEFFa\t\tb\t', [['a', '', 'b', '']]],
  ['a\n\nb', [['a'], [''], ['b']]],
  ['"a\tb"\t"say ""hi""\nagain"\nc', [['a\tb', 'say "hi"\nagain'], ['c']]],
  ['"open\t3" disk\n"a"b', [['"open', '3" disk'], ['"a"b']]],
  ['', []],
])('parses %j', (text, rows) => {
  expect(parseSheet(text)).toEqual(rows);
});

test('reads back what sheetRow escapes', () => {
  const cells = ['=1+1', '"quoted"', '36001405000000000000000000000001', 'plain'];
  expect(parseSheet(sheetRow(...cells))).toEqual([cells]);
});

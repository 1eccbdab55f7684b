import { expect, test } from 'vitest';
import { readNumber } from './readNumber.ts';

test.each([
  ['1500', 1500],
  ['-20', -20],
  ['1.5', 1.5],
  ['1,5', 1.5],
  ['0,125', 0.125],
  ['1500.125', 1500.125],
  ['1 500', 1500],
  ['1\u00a0500,25', 1500.25],
  ['1\u202f500\u202f000', 1_500_000],
  ["1'500.125", 1500.125],
  ['1\u2019500', 1500],
  ['1.500,5', 1500.5],
  ['1,500.5', 1500.5],
  ['1.500.000', 1_500_000],
  ['1,234.567', 1234.567],
  ['\u0661\u066c\u0665\u0660\u0660\u066b\u0665', 1500.5],
])('%s is %d', (text, value) => {
  expect(readNumber(text)).toEqual({ ok: true, value });
});

test.each([
  ['1.500', '.', '"1.500" is ambiguous. Enter either 1.5 or 1500.'],
  ['1.500', ',', '"1.500" is ambiguous. Enter either 1,5 or 1500.'],
  ['12,345', ',', '"12,345" is ambiguous. Enter either 12,3450 or 12345.'],
] as const)('%s is not guessed, whatever the mark (%s)', (text, mark, error) => {
  expect(readNumber(text, mark)).toEqual({ ok: false, error });
});

test.each(['', 'many', '1e9', '1 50', '1,2,3', '1,500,5', '1.500.000.5', '1 500.000 000', '.5', '5.', '0 500'])(
  'refuses %j',
  (text) => {
    expect(readNumber(text)).toEqual({ ok: false, error: 'Enter the number in digits, such as 1500.' });
  },
);

import { memoizeText } from '../lazy.ts';
import { fail, succeed, type Result } from '../result.ts';
import { readNumber, type DecimalSeparator } from './readNumber.ts';

const UNITS: Readonly<Record<string, number>> = {
  PiB: 1024 ** 5,
  PB: 1000 ** 5,
  TiB: 1024 ** 4,
  TB: 1000 ** 4,
  GiB: 1024 ** 3,
  GB: 1000 ** 3,
  MiB: 1024 ** 2,
  MB: 1000 ** 2,
  KiB: 1024,
  kB: 1000,
  B: 1,
};
const BY_LOWER_CASE = new Map(Object.entries(UNITS).map(([unit, bytes]) => [unit.toLowerCase(), bytes]));

/**
 * Parses a size such as "500 GiB", "2 TB", "1.5tb" or "1 500,5 GB" into whole bytes, using `readNumber`. A byte unit is required,
 * so "Gb" (bits) is rejected. Error messages use the user's decimal separator.
 */
export function parseSize(text: string, mark: DecimalSeparator = '.'): Result<number, string> {
  const [, digits, unit = ''] = /^([^\p{L}-]*\p{Nd})\s*([a-zA-Z]*)\s*$/u.exec(text) ?? [];
  if (digits === undefined) return fail('Enter a number and a unit, such as 500 GiB or 2 TB.');
  const amount = readNumber(digits, mark);
  if (!amount.ok) return amount;
  if (unit === '') return fail(`Include a unit: ${digits} GiB, or ${digits} B for bytes.`);
  if (/^[A-Z]i?b$/.test(unit)) return fail(`"${unit}" is a unit of bits. Use a capital B for bytes.`);
  const factor = BY_LOWER_CASE.get(unit.toLowerCase());
  if (factor === undefined) return fail(`"${unit}" is not a valid size unit. Use GiB, TiB, GB or TB.`);
  const bytes = amount.value * factor;
  if (bytes > Number.MAX_SAFE_INTEGER) return fail('The size is too large.');
  if (Math.abs(bytes - Math.round(bytes)) > 1e-6 * factor) return fail('The size must be a whole number of bytes.');
  return succeed(Math.round(bytes));
}

/**
 * Formats bytes exactly, in the unit that needs the fewest digits and at most two decimals: "500 GiB", "2 TB", "1.5 TiB". Files,
 * diagrams and messages use a decimal point; input fields use the user's separator.
 */
export function printSize(bytes: number, mark: DecimalSeparator = '.'): string {
  return printed(String(bytes)).replace('.', mark);
}

/** A diagram prints the same few sizes for every disk after every edit. */
const printed = memoizeText((bytes) => shortestForm(Number(bytes)), 100);

function shortestForm(bytes: number): string {
  const exact = Object.entries(UNITS).flatMap(([unit, factor]) => {
    const amount = bytes / factor;
    const text = String(Math.round(amount * 100) / 100);
    return amount >= 1 && Number(text) * factor === bytes ? [`${text} ${unit}`] : [];
  });
  return exact.sort((a, b) => digitsIn(a) - digitsIn(b))[0] ?? `${bytes} B`;
}

function digitsIn(text: string): number {
  return text.replace(/[^\d]/g, '').length;
}

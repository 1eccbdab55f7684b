/** Matches unsafe cells: a spreadsheet evaluates text that starts like a formula, and a leading quote swallows the following cells. */
const FORMULA = /^\s*[=+\-@"]/;

/** Identifiers that a spreadsheet would round as numbers: more than 15 digits, or digits around an "e". */
const LONG_NUMBER = /^(\d{16,}|\d+e\d+)$/i;

/**
 * One row of a tab-separated sheet. Control characters become spaces, so that they cannot start another cell or row.
 * Text that a spreadsheet would not keep as text gets a leading apostrophe (CWE-1236).
 */
export function sheetRow(...cells: readonly (string | number)[]): string {
  return cells.map((cell) => (typeof cell === 'number' ? String(cell) : textCell(cell))).join('\t');
}

/**
 * A CSV file (RFC 4180) whose text stays text, as in `sheetRow`. Excel needs the byte order mark to read UTF-8. Where it separates cells
 * by semicolons, it ignores the quotes, so what follows a semicolon is guarded too.
 */
export function printCsv(rows: readonly (readonly (string | number)[])[]): string {
  const print = (cell: string | number): string =>
    typeof cell === 'number' ? String(cell) : `"${cell.split(';').map(textCell).join(';').replaceAll('"', '""')}"`;
  return `\uFEFF${rows.map((row) => `${row.map(print).join(',')}\r\n`).join('')}`;
}

function textCell(text: string): string {
  const plain = text.replace(/\p{Cc}/gu, ' ');
  return FORMULA.test(plain) || LONG_NUMBER.test(plain) ? `'${plain}` : plain;
}

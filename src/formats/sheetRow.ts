/** A spreadsheet evaluates a cell that starts like a formula, and a leading quote lets a cell run on into the next ones. */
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

function textCell(text: string): string {
  const plain = text.replace(/\p{Cc}/gu, ' ');
  return FORMULA.test(plain) || LONG_NUMBER.test(plain) ? `'${plain}` : plain;
}

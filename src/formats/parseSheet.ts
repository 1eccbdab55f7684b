/** A cell in quotes, which may contain tabs, line breaks and doubled quotes; or else the text up to the next separator. */
const CELL = /(?:"((?:[^"]|"")*)"|([^\t\r\n]*))(\t|\r\n?|\n|$)/y;

/**
 * Reads tab-separated text as spreadsheets copy it. Blank lines at the end are dropped, and so is the apostrophe that marks a
 * cell as text (see `sheetRow`).
 */
export function parseSheet(text: string): string[][] {
  const source = text.replace(/^\uFEFF/, '');
  const pattern = new RegExp(CELL);
  const rows: string[][] = [];
  let row: string[] = [];
  for (let match = pattern.exec(source); match; match = pattern.exec(source)) {
    const [, quoted, plain = '', separator] = match;
    row.push((quoted?.replaceAll('""', '"') ?? plain).replace(/^'/, ''));
    if (separator === '\t') continue;
    rows.push(row);
    row = [];
    if (separator === '') break;
  }
  return rows.slice(0, rows.findLastIndex((cells) => cells.some((cell) => cell.trim() !== '')) + 1);
}

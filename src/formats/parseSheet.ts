/**
 * Reads text as spreadsheets copy or save it, separated by tabs, semicolons or commas. Blank lines at the end are dropped, and so is the apostrophe that marks a
 * cell as text (see `sheetRow`).
 */
export function parseSheet(text: string): string[][] {
  const source = text.replace(/^\uFEFF?(?:sep=.\r?\n)?/, '');
  const mark = separatorOf(source);
  // A cell in quotes may contain separators, line breaks and doubled quotes.
  const pattern = new RegExp(`(?: *"((?:[^"]|"")*)"|([^${mark}\\r\\n]*))(${mark}|\\r\\n?|\\n|$)`, 'y');
  const rows: string[][] = [];
  let row: string[] = [];
  for (let match = pattern.exec(source); match; match = pattern.exec(source)) {
    const [, quoted, plain = '', separator] = match;
    row.push((quoted?.replaceAll('""', '"') ?? plain).replace(/^'/, ''));
    if (separator === mark) continue;
    rows.push(row);
    row = [];
    if (separator === '') break;
  }
  return rows.slice(0, rows.findLastIndex((cells) => cells.some((cell) => cell.trim() !== '')) + 1);
}

/** The separator that most lines have. The comma in a line that is one number, such as "1,5 TB", is none. */
function separatorOf(text: string): string {
  const lines = text
    .replace(/"[^"]*"/g, '')
    .split(/[\r\n]/)
    .filter((line) => !/^\d+,\d+ *[a-z]*$/i.test(line.trim()));
  const count = (mark: string): number => lines.filter((line) => line.includes(mark)).length;
  if (count('\t') > 0 || count(';') + count(',') === 0) return '\t';
  return 2 * count(';') > count(',') ? ';' : ',';
}

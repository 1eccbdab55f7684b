import papa from 'papaparse';

/**
 * Reads text as spreadsheets copy or save it, separated by tabs, semicolons or commas, and tables in Markdown or with aligned columns. Blank lines at the end are dropped, and so is the apostrophe that marks a
 * cell as text (see `sheetRow`).
 */
export function parseSheet(text: string): string[][] {
  const source = withTabs(text.replace(/^\uFEFF?(?:sep=.\r?\n)?/, '').replace(/\r\n?/g, '\n'));
  const delimiter = separatorOf(source);
  const { data } = papa.parse(withStrictQuotes(source, delimiter), { delimiter, newline: '\n' });
  const rows = data.map((cells) => cells.map((cell) => cell.replace(/^'/, '')));
  return rows.slice(0, rows.findLastIndex((cells) => cells.some((cell) => cell.trim() !== '')) + 1);
}

/** Removes the spaces before a quoted cell, and quotes a cell such as `"Big" box`, which would otherwise swallow the rows after it. */
function withStrictQuotes(text: string, mark: string): string {
  const cell = new RegExp(`(^|[${mark}\n])(?: *("(?:[^"]|"")*")(?=[${mark}\n]|$)|("[^${mark}\n]*))`, 'g');
  return text.replace(
    cell,
    (_, before: string, quoted: string | undefined, stray: string) =>
      before + (quoted ?? `"${stray.replaceAll('"', '""')}"`),
  );
}

/** Puts tabs between the cells of a table that has bars or spaces between them. Any other text is returned as it is. */
function withTabs(text: string): string {
  const lines = text.split('\n').map((line) => line.trim());
  const isRule = (line: string): boolean => /^[-+|:=\s]*$/.test(line);
  const filled = lines.filter((line) => !isRule(line));
  const splitAt = (mark: RegExp): string =>
    lines
      .map((line) =>
        isRule(line)
          ? ''
          : line
              .replace(/^\||\|$/g, '')
              .replaceAll('\t', ' ')
              .replace(mark, '\t'),
      )
      .join('\n');
  // Markdown can put a value in bold or in a code span.
  if (filled.filter((line) => /^[^,;\t]*\|/.test(line)).length > filled.length / 2)
    return splitAt(/\|/g).replace(/`|\*\*/g, '');
  if (text.includes('\t')) return text;
  const hasAddresses = filled.length > 1 && filled.slice(1).every((line) => /(?:^| )\d+\.\d+\.\d+\.\d/.test(line));
  const mark = [/ {2,}/g, / +/g].find((one) => {
    const counts = new Set(filled.map((line) => line.split(one).length));
    return hasAddresses && !/^ /m.test(text) && !/[,;]/.test(filled[0] ?? '') && counts.size === 1 && !counts.has(1);
  });
  return mark ? splitAt(mark) : text;
}

/** The separator that most lines have. The comma in a line that is one number, such as "1,5 TB", is none. */
function separatorOf(text: string): string {
  const lines = text
    .replace(/"[^"]*"/g, '')
    .split('\n')
    .filter((line) => !/^\d+,\d+ *[a-z]*$/i.test(line.trim()));
  const count = (mark: string): number => lines.filter((line) => line.includes(mark)).length;
  if (2 * count('\t') >= Math.max(count(';'), count(','))) return '\t';
  return 2 * count(';') > count(',') ? ';' : ',';
}

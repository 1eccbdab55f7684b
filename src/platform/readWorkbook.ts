import { zipSync } from 'fflate';
import type { Sheet } from 'hucre';
import { readXlsx } from 'hucre/xlsx';
import { fail, succeed, type Result } from '#core/result.ts';
import type { RawFile } from '#import/config/readZip.ts';
import { hostListForm, SHEET_TOO_LARGE } from '#import/hostList.ts';
import { MAX_SHEET_ROWS } from '#import/limits.ts';

/** The cells that are read: more rows and columns than the limits allow, so that a sheet is refused and not cut off. */
const RANGE = `A1:ZZ${5 * MAX_SHEET_ROWS}`;

/** Turns the first visible sheet of an unpacked .xlsx file that lists hosts into tab-separated text. */
export async function readWorkbook(
  files: readonly RawFile[],
): Promise<Result<{ readonly text: string; readonly remarks: readonly string[] }, string>> {
  // Packed again, so that the library gets only what has passed the limits for archives.
  const archive = zipSync(Object.fromEntries(files.map(({ name, bytes }) => [name, bytes])), { level: 0 });
  const workbook = await readXlsx(archive, {
    sheets: ({ hidden, veryHidden }) => hidden !== true && veryHidden !== true,
    range: RANGE,
    maxRows: MAX_SHEET_ROWS + 1,
  }).catch(
    (error: unknown) => `The workbook cannot be read: ${error instanceof Error ? error.message : String(error)}`,
  );
  if (typeof workbook === 'string') return fail(workbook);
  const sheets = workbook.sheets.map((sheet) => ({ name: `“${sheet.name}”`, text: printSheet(sheet) }));
  const filled = sheets.filter(({ text }) => text !== '');
  const [chosen] = ['titled', 'untitled'].flatMap((form) => filled.filter(({ text }) => hostListForm(text) === form));
  if (!chosen)
    return fail('No sheet of the workbook is a list of hosts, with columns such as Hostname and IP address.');
  if (chosen.text.split('\n').length > MAX_SHEET_ROWS) return fail(SHEET_TOO_LARGE);
  const others = filled.filter((one) => one !== chosen).map(({ name }) => name);
  const remark = `Only the sheet ${chosen.name} was read, and not ${others.join(', ')}. To read another, copy its cells or save it as CSV.`;
  return succeed({ text: chosen.text, remarks: others.length > 0 ? [remark] : [] });
}

function printSheet({ rows, merges = [] }: Sheet): string {
  // A cell that is merged over several rows, such as a site, applies to each of them.
  for (const { startRow, endRow, startCol } of merges) {
    for (const row of rows.slice(startRow + 1, endRow + 1)) row[startCol] ??= rows[startRow]?.[startCol] ?? null;
  }
  const print = (value: Sheet['rows'][number][number]): string => {
    const text = value instanceof Date ? value.toJSON()?.slice(0, 10) : String(value ?? '');
    return (text ?? '').replace(/\s+/g, ' ').replace(/^ ?".*/, (whole) => `"${whole.replaceAll('"', '""')}"`);
  };
  // Cells that have only a format do not count.
  const width = rows.reduce((most, row) => Math.max(most, row.findLastIndex((value) => print(value) !== '') + 1), 0);
  return rows
    .map((row) => row.slice(0, width).map(print).join('\t'))
    .join('\n')
    .trimEnd();
}

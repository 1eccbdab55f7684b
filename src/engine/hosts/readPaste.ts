import { quoteValue } from '../../core/rules/explainNotation.ts';
import { parseSheet } from '../../formats/parseSheet.ts';
import type { CellChanges, HostTable, TableCell } from './hostTable.ts';
import { matchHeader, type ColumnTarget } from './matchHeader.ts';

/** Pasted text, distributed over the table. */
export interface Paste {
  readonly changes: CellChanges;
  /** One message for each pasted value that has no cell. */
  readonly unplaced: readonly string[];
}

type Rows = readonly (readonly string[])[];

/** Distributes text from a spreadsheet over the table, from the cell `start` to the right and down. Empty cells change nothing. */
export function readPaste(table: HostTable, text: string, start: TableCell): Paste {
  const sheet = parseSheet(text).map((cells) => cells.map((cell) => cell.trim()));
  const header = matchHeader(table, sheet, start);
  const body = header ? sheet.slice(1) : sheet;
  const matchedRows = header && matchRows(table, header, body);
  const firstRow = header?.includes('row title') === true ? 0 : start.rowIndex;
  const changes = new Map<string, string>();
  const unplaced: string[] = [];
  for (const [line, values] of body.entries()) {
    const rowIndex = matchedRows?.[line] ?? firstRow + line;
    for (const [at, value] of values.entries()) {
      const target = header ? header[at] : start.columnIndex + at;
      if (value === '' || target === 'row title') continue;
      const cell = target === undefined ? undefined : table.cellAt(rowIndex, target);
      if (cell) changes.set(cell.key, value);
      else {
        const place = `Pasted row ${line + (header ? 2 : 1)}, column ${at + 1}`;
        const cause = whyNoCell(table, rowIndex, target, header && sheet[0]?.[at]);
        unplaced.push(`${place}: ${quoteValue(value)} has no cell, because ${cause}.`);
      }
    }
  }
  return { changes, unplaced };
}

/** The table row of each pasted row, if all of them name an existing row by its title or by its value in the first column. */
function matchRows(table: HostTable, header: readonly ColumnTarget[], body: Rows): readonly number[] | undefined {
  const matchBy = (target: ColumnTarget, names: readonly (string | undefined)[]): number[] | undefined => {
    const at = header.indexOf(target);
    const matched: number[] = [];
    for (const values of body) {
      matched.push(names.findIndex((name, row) => name !== undefined && name === values[at] && !matched.includes(row)));
    }
    return matched.includes(-1) ? undefined : matched;
  };
  const titles = table.rows.map(({ title }) => title);
  const firstValues = table.rows.map((_, rowIndex) => table.cellAt(rowIndex, 0)?.value);
  return matchBy('row title', titles) ?? matchBy(0, firstValues);
}

function whyNoCell(
  table: HostTable,
  rowIndex: number,
  columnIndex: number | undefined,
  title: string | undefined,
): string {
  const row = table.rows[rowIndex];
  const column = columnIndex === undefined ? undefined : table.columns[columnIndex];
  if (!row) return `the table ends at row ${table.rows.length}`;
  if (column) return `row ${rowIndex + 1} (${row.title}) has no value in column ${column.title}`;
  return title === undefined ? 'it is beyond the last column' : `the table has no column ${quoteValue(title)}`;
}

import type { NewId } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { quoteValue } from '#core/rules/explainNotation.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { parseSheet } from '#formats/parseSheet.ts';
import { HOST_NAME_COLUMN, addableColumns } from '#kinds/common/index.ts';
import type { HostColumn } from '#kinds/contract/hostCell.ts';
import { addMissing, type Grown } from './addMissing.ts';
import { hostTable, type CellChanges, type HostTable, type TableCell } from './hostTable.ts';
import { matchRows } from './matchRows.ts';
import { readSheet, IGNORED, NOTE, ROW_TITLE, type Sheet } from './readSheet.ts';

/** Text from a spreadsheet, and the cell that it was pasted into. */
export interface Pasted {
  readonly text: string;
  readonly start?: Pick<TableCell, 'rowIndex' | 'columnIndex'> | undefined;
  /** The targets that the user has chosen for unknown titles. */
  readonly choices?: ReadonlyMap<string, string>;
}

export interface UnknownColumn {
  readonly title: string;
  readonly example: string;
  readonly options: readonly Pick<HostColumn, 'key' | 'title'>[];
  readonly choice: string | undefined;
}

/** Pasted text, distributed over the table. */
export interface Paste {
  /** The design with the servers, disks and addresses that the sheet has and it lacked. */
  readonly design: Design;
  readonly changes: CellChanges;
  /** One message for each pasted row or column with values that have no cell. */
  readonly unplaced: readonly string[];
  readonly unknown: readonly UnknownColumn[];
}

const LIMITS = { characters: 1_000_000, columns: 200, newServers: 200 };

/** Distributes text from a spreadsheet over the table, and adds what is missing. Empty cells change nothing. */
export function readPaste(engine: EditorEngine, design: Design, { text, start, choices }: Pasted, newId: NewId): Paste {
  const refusal = (why: string): Paste => ({ design, changes: new Map(), unplaced: [why], unknown: [] });
  if (text.length > LIMITS.characters || parseSheet(text).some(({ length }) => length > LIMITS.columns))
    return refusal(`A sheet can have at most 1 MB and ${LIMITS.columns} columns.`);
  const table = hostTable(engine, design);
  const columns = [
    ...new Map(
      [...table.columns, ...addableColumns(engine.analyze(design).index)].map((one) => [one.key, one]),
    ).values(),
  ];
  const hasHosts = table.columns[0]?.key === HOST_NAME_COLUMN.key;
  const read = readSheet(
    text,
    columns,
    (hasHosts || start ? table.columns : [HOST_NAME_COLUMN]).slice(start?.columnIndex).map(({ key }) => key),
  );
  if (read.rows.length === 0) return refusal('The sheet has no rows.');
  const { sheet, unknown } = withChoices(read, columns, choices, !start);
  const surplus = read.titles && read.rows.find(({ values }) => values.slice(read.titles?.length).some(Boolean));
  if (surplus)
    return refusal(
      `Pasted row ${surplus.line} has more values than the header row. Put a value that contains a comma in quotes.`,
    );
  if (unknown.some(({ choice }) => choice === undefined)) return { design, changes: new Map(), unplaced: [], unknown };
  const examples = listExamples(engine, design).flatMap(({ elementId, field }) =>
    field === 'hostName' ? elementId : [],
  );
  const rows = matchRows(table, sheet, start?.rowIndex ?? 0, new Set(examples));
  if (rows.filter((row) => row === 'new server').length > LIMITS.newServers)
    return refusal(`A sheet can add at most ${LIMITS.newServers} servers at a time.`);
  const grown = addMissing(engine, design, { table, sheet, rows }, newId);
  return { design: grown.design, unknown, ...fillCells(hostTable(engine, grown.design), sheet, grown) };
}

/** Asks once for each column with values that has an unknown title. In a whole sheet without titles, `asksAll`, that is each but the first. */
function withChoices(
  sheet: Sheet,
  columns: readonly HostColumn[],
  choices: Pasted['choices'],
  asksAll: boolean,
): { sheet: Sheet; unknown: UnknownColumn[] } {
  if (!sheet.titles && !asksAll) return { sheet, unknown: [] };
  const titles =
    sheet.titles ??
    Array.from({ length: sheet.rows.reduce((most, { values }) => Math.max(most, values.length), 0) }, () => '');
  const targets = sheet.targets.slice(0, sheet.titles ? undefined : 1);
  const unknown = titles.flatMap((given, at) => {
    const example = sheet.rows.find(({ values }) => values[at])?.values[at];
    if (targets[at] !== undefined || example === undefined) return [];
    const title = given !== '' && titles.indexOf(given) === at ? given : `${given || 'Column'} ${at + 1}`;
    const options = [
      { key: IGNORED, title: 'Ignore it' },
      { key: NOTE, title: 'Add it to the note of each server' },
      ...columns.filter(({ key }) => !targets.includes(key)),
    ];
    targets[at] = options.find(({ key }) => key === choices?.get(title))?.key;
    return { title, example, options, choice: targets[at] };
  });
  return { sheet: { ...sheet, titles, targets }, unknown };
}

function fillCells(
  table: HostTable,
  sheet: Sheet,
  { rowKeys, columnKeys }: Grown,
): Pick<Paste, 'changes' | 'unplaced'> {
  const [changes, unplaced] = [new Map<string, string>(), new Map<string, string>()];
  for (const [nth, { line, values }] of sheet.rows.entries()) {
    const rowIndex = table.rows.findIndex(({ key }) => key === rowKeys[nth]);
    const row = table.rows[rowIndex];
    for (const [at, value] of values.entries()) {
      if (value === '' || [ROW_TITLE, IGNORED, NOTE].includes(columnKeys[at] ?? '')) continue;
      const columnIndex = table.columns.findIndex(({ key }) => key === columnKeys[at]);
      const [cell, title] = [
        table.cellAt(rowIndex, columnIndex),
        table.columns[columnIndex]?.title ?? sheet.titles?.[at],
      ];
      const noRow =
        sheet.titles && sheet.targets.includes(HOST_NAME_COLUMN.key)
          ? 'its row has no hostname'
          : `the table ends at row ${table.rows.length}`;
      const cause = !row
        ? noRow
        : title
          ? `row ${rowIndex + 1} (${row.title}) has no value in column ${title}`
          : 'it is beyond the last column';
      if (cell) changes.set(cell.key, value);
      else if (!unplaced.has(`${line} ${cause}`))
        unplaced.set(
          `${line} ${cause}`,
          `Pasted row ${line}, column ${at + 1}: ${quoteValue(value)} has no cell, because ${cause}.`,
        );
    }
  }
  return { changes, unplaced: [...unplaced.values()] };
}

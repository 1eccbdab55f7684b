import type { Design } from '#core/model/design.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { quoteValue } from '#core/rules/explainNotation.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { hostListForm, notATable, readHostCells } from '#import/hostList.ts';
import { MAX_NEW_SERVERS } from '#import/limits.ts';
import { HOST_NAME_COLUMN, addableColumns } from '#kinds/common/index.ts';
import type { HostColumn } from '#kinds/contract/hostCell.ts';
import { addMissing, type Grown, type ScopedId } from './addMissing.ts';
import { findDevices } from './findDevices.ts';
import { hostTable, type CellChanges, type HostTable, type TableCell } from './hostTable.ts';
import { ROW_TITLE_COLUMN } from './printHostTable.ts';
import { matchColumns, matchTitles, OTHER_TARGETS } from './matchColumns.ts';
import { isSameHost, matchRows } from './matchRows.ts';
import { placeAddresses } from './placeAddresses.ts';
import { columnUnits, placeOs, placeValues, type ColumnUnit } from './placeValues.ts';
import { readSheet } from './readSheet.ts';
import { NOTE, ROW_TITLE, type Sheet, type SheetColumn, type SheetRow } from './sheet.ts';

/** Text from a spreadsheet, and the cell that it was pasted into. */
export interface Pasted {
  readonly text: string;
  readonly start?: Pick<TableCell, 'rowIndex' | 'columnIndex'> | undefined;
  /** What was assumed to get the text out of its file. */
  readonly remarks?: readonly string[];
  /** The targets that the user has chosen, by the title of the column, and the units, by `unitChoiceOf`. */
  readonly choices?: ReadonlyMap<string, string>;
  /** The rows that the user has included or left out, by their line. */
  readonly included?: ReadonlyMap<number, boolean>;
}

/** How a sheet was read, for the user to confirm or change. */
export interface SheetReading {
  readonly columns: readonly SheetColumn[];
  /** What a column can hold. */
  readonly options: readonly HostColumn[];
  readonly rows: readonly (SheetRow & { readonly isIncluded: boolean })[];
  readonly units: readonly ColumnUnit[];
  /** What was assumed. */
  readonly remarks: readonly string[];
  /** False only for a paste into a cell in which nothing was guessed. */
  readonly needsReview: boolean;
}

/** Pasted text, distributed over the table. */
export interface Paste {
  /** The design with the servers, disks and addresses that the sheet has and it lacked. */
  readonly design: Design;
  readonly changes: CellChanges;
  /** The place in the sheet of each change, by cell key. */
  readonly origins: ReadonlyMap<string, { readonly line: number; readonly at: number }>;
  /** The values that have no cell, with one message for each row and cause. Without a line, the whole sheet is refused. */
  readonly unplaced: readonly { readonly line?: number; readonly message: string }[];
  /** Undefined for cells without a header row that are filled by position. */
  readonly reading?: SheetReading | undefined;
  readonly isSplitBySite?: boolean;
}

/** Distributes text from a spreadsheet over the table, and adds what is missing. Empty cells change nothing. */
export function readPaste(engine: EditorEngine, design: Design, pasted: Pasted, newId: ScopedId): Paste {
  const refusal = (message: string, reading?: SheetReading): Paste => ({
    design,
    changes: new Map(),
    origins: new Map(),
    unplaced: [{ message }],
    reading,
  });
  const { start } = pasted;
  const remarks = [...(pasted.remarks ?? [])];
  const cells = readHostCells(pasted.text, remarks);
  if (!cells.ok) return refusal(cells.error);
  const [table, { index }] = [hostTable(engine, design), engine.analyze(design)];
  const options = [
    ...new Map([...OTHER_TARGETS, ...table.columns, ...addableColumns(index)].map((one) => [one.key, one])).values(),
  ];
  const positional = start && table.columns.slice(start.columnIndex).map(({ key }) => key);
  const sheet = readSheet(cells.value, options, positional ? positional[0] : HOST_NAME_COLUMN.key);
  if (sheet.rows.length === 0) return refusal('The sheet has no rows.');
  if (!start && !sheet.titles && !hostListForm(pasted.text) && !isHostName(pasted.text.trim()))
    return refusal(notATable('text without hostnames and addresses'));
  const examples = listExamples(engine, design);
  const exampleIds = (wanted: string): Set<string> =>
    new Set(examples.flatMap(({ elementId, field }) => (field === wanted ? elementId : [])));
  const rowsOf = (placed: Grown['rows'], isNamed: boolean): ReturnType<typeof matchRows> =>
    matchRows(table, placed, { start: start?.rowIndex, isNamed, exampleIds: exampleIds('hostName') });
  const fill = (placed: Grown['rows'], targets: ReturnType<typeof matchRows>, reading?: SheetReading): Paste => {
    const count = targets.filter((row) => row === 'new server').length;
    if (count > MAX_NEW_SERVERS)
      return refusal(
        `The sheet has ${count} new servers. Leave rows out: at most ${MAX_NEW_SERVERS} can be added at a time.`,
        reading,
      );
    const grown = addMissing(engine, design, { table, rows: placed, targets, columns: reading?.columns }, newId);
    return { design: grown.design, reading, ...fillCells(hostTable(engine, grown.design), grown, reading) };
  };

  if (positional && !sheet.titles) {
    const placed = sheet.rows.map(({ line, values }) => ({
      line,
      values: values.flatMap((text, at) => (text === '' ? [] : { at, target: positional[at], text })),
    }));
    return fill(placed, rowsOf(placed, false));
  }

  // A table that was copied from another design is a list like any other.
  const [firstTitle, ...otherTitles] = sheet.titles ?? [];
  const isCopy =
    firstTitle === ROW_TITLE_COLUMN &&
    matchTitles(table.columns, otherTitles).every(Boolean) &&
    sheet.rows.some(({ values }) => table.rows.some(({ title, rank }) => rank === 0 && title === values[0]));
  const { titles, rows, hosts } = selectRows(sheet, table, { isCopy, included: pasted.included }, remarks);
  const used = rows.filter(({ isIncluded }) => isIncluded);
  // Columns are matched over all rows, so that leaving rows out does not change them.
  const matched = matchColumns({ titles, rows: hosts, isCopy }, options, pasted.choices);
  const hasTarget = (key: string): boolean => matched.some(({ target }) => target === key);
  const isNamed = hasTarget(HOST_NAME_COLUMN.key) || hasTarget(ROW_TITLE);
  const units = columnUnits(used, matched, options, pasted.choices);
  const withOs = placeOs(placeValues(rows, matched, { targets: options, units }, remarks), remarks);
  const targets = rowsOf(withOs.rows, isNamed);
  const serverIds = targets.map((row) => (typeof row === 'number' ? table.rows[row]?.key : undefined));
  const placed = hasTarget(ROW_TITLE)
    ? { rows: withOs.rows, columns: matched, isSplitBySite: false }
    : placeAddresses(withOs.rows, matched, { index, serverIds, exampleIds: exampleIds('ip'), remarks });
  const needsReview = !start || remarks.length + units.length > 0 || matched.some(({ basis }) => basis === 'guess');
  const reading = { columns: placed.columns, options, rows, units, remarks, needsReview };
  const surplus = used.find(({ values }) => values.slice(titles.length).some(Boolean));
  if (surplus)
    return refusal(
      `Row ${surplus.line} of the sheet has more values than the header row. Put a value that contains a comma in quotes.`,
      reading,
    );
  if (!isNamed && !start) return refusal('No column has hostnames. Choose the one that does.', reading);
  if (used.length === 0) return refusal('All rows are left out.', reading);
  const open = units.find(({ unit }) => unit === undefined);
  if (open)
    return refusal(
      `Column “${open.title}” has numbers without a unit. Choose their unit, or ignore the column.`,
      reading,
    );
  const paste = fill(placed.rows, targets, reading);
  const { targetOs } = withOs;
  return {
    ...paste,
    isSplitBySite: placed.isSplitBySite,
    design: targetOs ? engine.setTargetOs(targetOs)(paste.design, newId) : paste.design,
  };
}

/** Gives each column a title, and leaves out the rows that the user does not want or that are no servers. */
function selectRows(
  sheet: Sheet,
  table: HostTable,
  { isCopy, included }: { readonly isCopy: boolean; readonly included: Pasted['included'] },
  remarks: string[],
): {
  readonly titles: readonly string[];
  readonly rows: SheetReading['rows'];
  /** The rows that show what the columns hold. */
  readonly hosts: readonly SheetRow[];
} {
  const filled = sheet.rows.filter(({ values }) => values.some(Boolean));
  const titles =
    sheet.titles ?? Array.from({ length: Math.max(...filled.map(({ values }) => values.length)) }, () => '');
  const isEntry = (row: SheetRow): boolean => isCopy || !isRemark(row, titles);
  const hostAt = Math.max(0, matchTitles([HOST_NAME_COLUMN], titles).indexOf(HOST_NAME_COLUMN.key));
  const nameOf = ({ values }: SheetRow): string => values[hostAt] ?? '';
  // A row that names a host of the design, such as its filer, updates that host.
  const known = table.cells.filter(({ column }) => column.key === HOST_NAME_COLUMN.key);
  const devices = new Map(
    [...findDevices(isCopy ? [] : filled, titles, { hostAt, isHost: isEntry })].filter(
      ([row]) => !known.some(({ value }) => isSameHost(nameOf(row), value)),
    ),
  );
  const isHost = (row: SheetRow): boolean => isEntry(row) && !devices.has(row);
  const isLeftOut = ({ line }: SheetRow): boolean => included?.get(line) !== true;
  const skipped = filled.flatMap((row) => (!isEntry(row) && isLeftOut(row) ? row.line : []));
  const others = [...devices].flatMap(([row, evidence]) =>
    isLeftOut(row) ? `${nameOf(row)} (row ${row.line}, ${evidence})` : [],
  );
  if (others.length > 0) remarks.push(`Left out, because they are not servers: ${others.join(', ')}.`);
  if (skipped.length > 0) remarks.push(`Left out, because they are not hosts: row ${skipped.join(', ')}.`);
  return {
    titles,
    rows: filled.map((row) => ({ ...row, isIncluded: included?.get(row.line) ?? isHost(row) })),
    hosts: filled.some(isHost) ? filled.filter(isHost) : filled.filter(isEntry),
  };
}

/** True for a repeated header, a comment, a total, a subnet, a virtual IP address, and a heading that is alone in its row. */
function isRemark({ values }: SheetRow, titles: readonly string[]): boolean {
  const [first = '', second] = values.filter(Boolean);
  return (
    /^(?:#(?!\d+$|N\/A)|\/\/|(?:sub|grand )?totals?:?$|sum:?$|subnet(?:$| of )|virtual IP)/i.test(first) ||
    values.every((value, at) => value === titles[at]) ||
    (second === undefined && titles.filter(Boolean).length > 2 && !/^(?=.*[\d.-])[\w.-]+$|^[a-z]+$/.test(first))
  );
}

function fillCells(
  table: HostTable,
  { rows, rowKeys }: Grown,
  reading: SheetReading | undefined,
): Pick<Paste, 'changes' | 'origins' | 'unplaced'> {
  const [changes, origins] = [new Map<string, string>(), new Map<string, { line: number; at: number }>()];
  const unplaced = new Map<string, Paste['unplaced'][number]>();
  const hasNames = reading?.columns.some(({ target }) => target === HOST_NAME_COLUMN.key) === true;
  for (const [nth, { line, values }] of rows.entries()) {
    const rowIndex = table.rows.findIndex(({ key }) => key === rowKeys[nth]);
    const row = table.rows[rowIndex];
    for (const { at, target, text } of values) {
      if (target === ROW_TITLE || (target === NOTE && row)) continue;
      const columnIndex = table.columns.findIndex(({ key }) => key === target);
      const cell = table.cellAt(rowIndex, columnIndex);
      if (cell) {
        changes.set(cell.key, text);
        origins.set(cell.key, { line, at });
        continue;
      }
      const title = table.columns[columnIndex]?.title ?? reading?.columns[at]?.title;
      const noRow = hasNames ? 'its row has no hostname' : `the table ends at row ${table.rows.length}`;
      const noColumn = title
        ? `row ${rowIndex + 1} (${row?.title}) has no value in column ${title}`
        : 'it is beyond the last column';
      const cause = row ? noColumn : noRow;
      const message = `Row ${line} of the sheet, column ${at + 1}: ${quoteValue(text)} has no cell, because ${cause}.`;
      if (!unplaced.has(`${line} ${cause}`)) unplaced.set(`${line} ${cause}`, { line, message });
    }
  }
  return { changes, origins, unplaced: [...unplaced.values()] };
}

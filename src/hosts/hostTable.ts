import type { Design } from '#core/model/design.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { numberedColumn } from '#kinds/common/index.ts';
import type { HostAxis, HostCell, HostColumn } from '#kinds/contract/hostCell.ts';

/** A cell at its place in the table. */
export interface TableCell extends HostCell {
  /** Identifies the cell across edits. */
  readonly key: string;
  readonly value: string;
  /** For an imported element: whether the files specify the value, or it is still `unknown`. */
  readonly imported: 'specified' | 'unknown' | undefined;
  readonly rowIndex: number;
  readonly columnIndex: number;
}

/** Every hostname, address and device name of a design: a row per host or device, and a column per network or type of value. */
export interface HostTable {
  readonly rows: readonly HostAxis[];
  readonly columns: readonly HostColumn[];
  /** In reading order. */
  readonly cells: readonly TableCell[];
  /** Undefined where the row has no such value. */
  cellAt(rowIndex: number, columnIndex: number): TableCell | undefined;
}

/** New texts by cell key. */
export type CellChanges = ReadonlyMap<string, string>;

/** Arranges the cells that the kinds contribute. */
export function hostTable(engine: EditorEngine, design: Design): HostTable {
  const { index } = engine.analyze(design);
  const contributed = numberColumns(engine.kinds.flatMap((kind) => kind.edits.hostCells?.(index) ?? []));
  const rows = distinct(contributed.map(({ row }) => row));
  const columns = distinct(contributed.map(({ column }) => column));
  const [rowIndexes, columnIndexes] = [positions(rows), positions(columns)];
  const cells = contributed
    .map((cell): TableCell => ({
      ...cell,
      key: `${cell.elementId} ${cell.field} ${cell.entry ?? ''}`,
      value: cellValue(design, cell),
      imported: importedState(design, cell),
      rowIndex: rowIndexes.get(cell.row.key) ?? 0,
      columnIndex: columnIndexes.get(cell.column.key) ?? 0,
    }))
    .toSorted((a, b) => a.rowIndex - b.rowIndex || a.columnIndex - b.columnIndex);
  const byPlace = new Map(cells.map((cell) => [`${cell.rowIndex} ${cell.columnIndex}`, cell]));
  return { rows, columns, cells, cellAt: (rowIndex, columnIndex) => byPlace.get(`${rowIndex} ${columnIndex}`) };
}

/** The text that a design has for a cell; empty if it has none. */
export function cellValue(design: Design, { elementId, field, entry, syntax }: HostCell): string {
  if ('read' in syntax) return syntax.read(design);
  const element = design.elements[elementId];
  const value = element && fieldValue(element, field);
  const text: unknown = Array.isArray(value) ? value[entry ?? 0] : value;
  return typeof text === 'string' ? text : '';
}

function importedState(design: Design, { elementId, field, syntax }: HostCell): TableCell['imported'] {
  const element = design.elements[elementId];
  if (!element?.imported || 'read' in syntax) return undefined;
  if (unknownFields(element, design).includes(field)) return 'unknown';
  return element.imported.unknown?.[field] === undefined ? 'specified' : undefined;
}

/** Names a cell for messages: "Row 2 (bob), column Fence address". */
export function describePlace({ rowIndex, row, column }: TableCell): string {
  return `Row ${rowIndex + 1} (${row.title}), column ${column.title}`;
}

/** If a row has several cells for one column, moves the extra cells to numbered columns such as "Data disk 2". */
function numberColumns(cells: readonly HostCell[]): HostCell[] {
  const counts = new Map<string, number>();
  return cells.map((cell) => {
    const { key } = cell.column;
    const count = (counts.get(`${cell.row.key} ${key}`) ?? 0) + 1;
    counts.set(`${cell.row.key} ${key}`, count);
    return { ...cell, column: numberedColumn(cell.column, count) };
  });
}

function distinct<T extends HostAxis>(axes: readonly T[]): T[] {
  return [...new Map(axes.map((axis) => [axis.key, axis])).values()].toSorted((a, b) => a.rank - b.rank);
}

function positions(axes: readonly HostAxis[]): ReadonlyMap<string, number> {
  return new Map(axes.map(({ key }, at) => [key, at]));
}

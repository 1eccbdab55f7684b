import { flushSync } from 'react-dom';
import type { HostTable, TableCell } from '#hosts/hostTable.ts';
import { createStore } from '../../ui/createStore.ts';

/** The index of the row that had the focus last. It stays rendered in a long table. */
export const useFocusedRow = createStore<number>(() => 0);

/** The DOM id of a cell's text box. */
export function cellId({ rowIndex, columnIndex }: TableCell): string {
  return `host-cell-${rowIndex}-${columnIndex}`;
}

/** Focuses a cell and selects its text, so that typing replaces it. */
export function focusCell(cell: TableCell): void {
  if (!document.getElementById(cellId(cell))) flushSync(() => useFocusedRow.setState(cell.rowIndex, true));
  const input = document.getElementById(cellId(cell));
  if (!(input instanceof HTMLInputElement)) return;
  input.focus();
  input.select();
}

/** The nearest cell above (-1) or below (1) in the same column. */
export function verticalNeighbor(table: HostTable, cell: TableCell, step: -1 | 1): TableCell | undefined {
  const column = table.cells.filter(({ columnIndex }) => columnIndex === cell.columnIndex);
  return column[column.indexOf(cell) + step];
}

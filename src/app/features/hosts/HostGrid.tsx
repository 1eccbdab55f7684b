import { Fragment, useRef, type ReactNode } from 'react';
import type { HostTable, TableCell } from '#hosts/hostTable.ts';
import { ROW_TITLE_COLUMN } from '#hosts/printHostTable.ts';
import { Gap, useVisibleRows } from '../../ui/useVisibleRows.tsx';
import { useFocusedRow } from './cellFocus.ts';

const FULL_UP_TO = 40;

/** The rows and columns of the host table. The headers stay in view while it scrolls. */
export function HostGrid({
  table,
  isCompact,
  initialRow,
  renderCell,
}: {
  readonly table: HostTable;
  /** Leaves room for messages below the table. */
  readonly isCompact: boolean;
  /** The index of the row that gets the focus first. */
  readonly initialRow: number;
  readonly renderCell: (cell: TableCell) => ReactNode;
}) {
  const scroller = useRef<HTMLDivElement>(null);
  const { rows, gapBelow, measure } = useVisibleRows(scroller, table.rows.length, FULL_UP_TO, [
    initialRow,
    useFocusedRow(),
  ]);
  return (
    <div
      ref={scroller}
      className={`relative overflow-auto rounded-lg border border-line ${isCompact ? 'max-h-[30vh]' : 'max-h-[48vh]'}`}
    >
      <table
        aria-label="Hosts and addresses"
        aria-rowcount={table.rows.length + 1}
        className="w-full border-separate border-spacing-0 text-left text-xs"
      >
        <thead className="sticky top-0 z-20 bg-sunken whitespace-nowrap">
          <tr aria-rowindex={1}>
            <th scope="col" className="left-0 bg-sunken px-2 py-2 font-semibold sm:sticky">
              {ROW_TITLE_COLUMN}
            </th>
            {table.columns.map(({ key, title }) => (
              <th key={key} scope="col" className="px-2 py-2 font-semibold">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ index: rowIndex, gap }) => {
            const row = table.rows[rowIndex];
            return (
              row && (
                <Fragment key={row.key}>
                  <Gap height={gap} />
                  <tr
                    ref={measure}
                    data-index={rowIndex}
                    aria-rowindex={rowIndex + 2}
                    onFocus={() => useFocusedRow.setState(rowIndex, true)}
                  >
                    <th scope="row" title={row.title} className="left-0 z-10 bg-raised px-2 font-medium sm:sticky">
                      <span className="block max-w-44 truncate max-sm:max-w-24">
                        <span className="mr-1.5 text-muted tabular-nums">{rowIndex + 1}</span> {row.title}
                      </span>
                    </th>
                    {table.columns.map(({ key }, columnIndex) => {
                      const cell = table.cellAt(rowIndex, columnIndex);
                      return (
                        <td key={key} className="p-0.5">
                          {cell && renderCell(cell)}
                        </td>
                      );
                    })}
                  </tr>
                </Fragment>
              )
            );
          })}
          <Gap height={gapBelow} />
        </tbody>
      </table>
    </div>
  );
}

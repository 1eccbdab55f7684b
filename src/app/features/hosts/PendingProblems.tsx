import { formatNames } from '#core/rules/formatNames.ts';
import { describePlace, type TableCell } from '#hosts/hostTable.ts';
import { faultyLines, type EntryPlan } from '#hosts/planEntry.ts';
import { SIZE_UNITS, unitChoiceOf } from '#hosts/sheet.ts';
import { chooseColumn } from '../../commands/pendingHosts.ts';
import { Button } from '../../ui/Button.tsx';
import { cellId, focusCell } from './cellFocus.ts';

/** The DOM id of the message about a cell. */
export function problemId(cell: TableCell): string {
  return `${cellId(cell)}-problem`;
}

/** Why the entered values are not applied yet, what was assumed about them, and the ways to go on. */
export function PendingProblems({
  plan,
  onEnter,
  onSplit,
  onLeaveOut,
}: {
  readonly plan: EntryPlan;
  readonly onEnter: (cell: TableCell, text: string) => void;
  readonly onSplit: () => void;
  readonly onLeaveOut: (lines: readonly number[]) => void;
}) {
  const { problems, proposals, splits, unplaced, origins, reading } = plan;
  const lines = reading ? faultyLines(plan) : [];
  const placeOf = (cell: TableCell): string => {
    const origin = origins.get(cell.key);
    const title = reading?.columns[origin?.at ?? -1]?.title;
    return title === undefined || !reading?.needsReview
      ? describePlace(cell)
      : `Row ${origin?.line} of the sheet, column “${title}”`;
  };
  return (
    <div
      className={`flex flex-col gap-2 rounded-lg p-3 text-sm ${problems.length + unplaced.length > 0 ? 'bg-bad-soft' : 'bg-info-soft'}`}
    >
      <div role="alert">
        <p className="font-semibold">
          Your changes are not applied yet.{problems.length > 0 && ' Correct the marked cells to apply all of them.'}
          {reading && problems.length + unplaced.length === 0 && ' Check how the sheet was read.'}
        </p>
        <ul
          tabIndex={0}
          className="mt-1 flex max-h-[max(14vh,4.5rem)] flex-col overflow-y-auto break-words empty:hidden"
        >
          {problems.map(({ cell, message }) => (
            <li key={cell.key}>
              <button type="button" onClick={() => focusCell(cell)} className="min-h-6 text-left font-medium underline">
                {placeOf(cell)}:
              </button>{' '}
              <span id={problemId(cell)}>{message}</span>
            </li>
          ))}
          {[...unplaced.map(({ message }) => message), ...(reading?.remarks ?? [])].map((message) => (
            <li key={message}>{message}</li>
          ))}
        </ul>
      </div>
      <div className="flex flex-wrap gap-2 empty:hidden">
        {reading?.units.map(({ title, unit = '' }) => (
          <label key={title} className="flex items-center gap-2">
            Unit of “{title}”
            <select
              value={unit}
              onChange={({ target }) => chooseColumn(unitChoiceOf(title), target.value)}
              className="h-8 rounded border border-line-strong bg-surface px-1"
            >
              <option value="" disabled>
                Choose…
              </option>
              {SIZE_UNITS.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </label>
        ))}
        {splits.length > 0 && (
          <Button look="accent" onClick={onSplit}>
            Split {formatNames([...new Set(splits.map(({ network }) => network))])} into a subnet per site
          </Button>
        )}
        {proposals.map(({ cell, cidr }) => (
          <Button key={cell.key} look="accent" onClick={() => onEnter(cell, cidr)}>
            Change {cell.column.title} to {cidr}
          </Button>
        ))}
        {lines.length > 0 && (
          <Button onClick={() => onLeaveOut(lines)}>
            Leave out {lines.length === 1 ? 'the row' : `the ${lines.length} rows`} with errors
          </Button>
        )}
      </div>
    </div>
  );
}

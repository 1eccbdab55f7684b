import { describePlace, type TableCell } from '#hosts/hostTable.ts';
import type { EntryPlan } from '#hosts/planEntry.ts';
import { IGNORED } from '#hosts/readSheet.ts';
import { Button } from '../../ui/Button.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { cellId, focusCell } from './cellFocus.ts';
import { chooseColumn } from './pendingChanges.ts';
import { formatNames } from '#core/rules/formatNames.ts';

/** The DOM id of the message about a cell. */
export function problemId(cell: TableCell): string {
  return `${cellId(cell)}-problem`;
}

/** Why the entered values are not applied yet, and the ways to resolve that. */
export function PendingProblems({
  plan: { problems, proposals, splits, unplaced, unknown },
  onEnter,
  onSplit,
  onApplyRest,
  onDiscard,
}: {
  readonly plan: EntryPlan;
  readonly onEnter: (cell: TableCell, text: string) => void;
  readonly onSplit: () => void;
  readonly onApplyRest: () => void;
  readonly onDiscard: () => void;
}) {
  const open = unknown.filter(({ choice }) => choice === undefined);
  const applyRest = (): void => {
    for (const { title } of open) chooseColumn(title, IGNORED);
    onApplyRest();
  };
  return (
    <div
      className={`flex flex-col gap-2 rounded-lg p-3 text-sm ${problems.length + unplaced.length > 0 ? 'bg-bad-soft' : 'bg-info-soft'}`}
    >
      <div role="alert">
        <p className="font-semibold">
          Your changes are not applied yet.{problems.length > 0 && ' Correct the marked cells to apply all of them.'}
          {open.length > 0 && ' Choose what these columns hold.'}
        </p>
        <ul className="mt-1 flex flex-col break-words">
          {problems.map(({ cell, message }) => (
            <li key={cell.key}>
              <button type="button" onClick={() => focusCell(cell)} className="min-h-6 text-left font-medium underline">
                {describePlace(cell)}:
              </button>{' '}
              <span id={problemId(cell)}>{message}</span>
            </li>
          ))}
          {unplaced.map((message) => (
            <li key={message}>{message}</li>
          ))}
        </ul>
      </div>
      {unknown.map(({ title, example, options, choice = IGNORED }) => (
        <label key={title} className="grid items-center gap-x-3 sm:grid-cols-[minmax(0,24rem)_16rem]">
          <span className="truncate">
            Column “{title}”, as in {example}
          </span>
          <select
            className={INPUT_CLASSES}
            value={choice}
            onChange={(event) => chooseColumn(title, event.target.value)}
          >
            {options.map((one) => (
              <option key={one.key} value={one.key}>
                {one.title}
              </option>
            ))}
          </select>
        </label>
      ))}
      <div className="flex flex-wrap gap-2">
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
        {(unplaced.length > 0 || problems.length === 0) && (
          <Button onClick={applyRest}>{unplaced.length > 0 ? 'Skip values without a cell' : 'Apply changes'}</Button>
        )}
        <Button onClick={onDiscard}>Discard changes</Button>
      </div>
    </div>
  );
}

import { useState } from 'react';
import type { EntryPlan } from '#hosts/planEntry.ts';
import type { SheetReading } from '#hosts/readPaste.ts';
import { IGNORED } from '#hosts/sheet.ts';
import { MAX_NEW_SERVERS } from '#import/limits.ts';
import { chooseColumn, includeRows } from '../../commands/pendingHosts.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

/** The sheet as it was read, with a choice for each column and each row. */
export function SheetReview({
  reading: { columns, options, rows },
  plan: { problems, origins },
}: {
  readonly reading: SheetReading;
  readonly plan: EntryPlan;
}) {
  const [filter, setFilter] = useState('');
  const matching = rows.filter(({ values }) => values.join('\n').toLowerCase().includes(filter.toLowerCase()));
  const invalid = new Set(problems.map(({ cell }) => origins.get(cell.key)).map((one) => `${one?.line} ${one?.at}`));
  // The columns that are used come first, in an order that a choice does not change.
  const [order] = useState(() =>
    [...columns.keys()]
      .filter((at) => rows.some(({ values }) => values[at]))
      .toSorted((a, b) => Number(columns[a]?.target === IGNORED) - Number(columns[b]?.target === IGNORED)),
  );
  const ignored = order.filter((at) => columns[at]?.target === IGNORED).length;
  return (
    <section aria-label="Your sheet" className="flex flex-col gap-1.5">
      <div className="flex flex-wrap items-center justify-between gap-2 text-sm">
        <p>
          <span className="font-semibold">Your sheet:</span> {rows.filter(({ isIncluded }) => isIncluded).length} of{' '}
          {rows.length} rows and {order.length - ignored} of {order.length} columns are used.
          {matching.length > MAX_NEW_SERVERS && ` The first ${MAX_NEW_SERVERS} rows are shown.`}
        </p>
        <input
          type="search"
          aria-label="Filter rows"
          placeholder="Filter rows"
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
          className={`${INPUT_CLASSES} max-w-48`}
        />
      </div>
      <div className="relative max-h-[max(28vh,9rem)] scroll-pt-16 overflow-auto rounded-lg border border-line">
        <table
          aria-label="Rows of your sheet"
          className="border-separate border-spacing-0 text-left text-xs whitespace-nowrap"
        >
          <thead className="sticky top-0 z-10 bg-sunken align-bottom">
            <tr>
              <th scope="col" className="px-2 py-1">
                <label className="flex min-h-8 items-center gap-2">
                  <input
                    type="checkbox"
                    checked={matching.every(({ isIncluded }) => isIncluded)}
                    onChange={({ target }) =>
                      includeRows(
                        matching.map(({ line }) => line),
                        target.checked,
                      )
                    }
                  />
                  All
                </label>
              </th>
              {order.map((at) => {
                const { title = '', target } = columns[at] ?? {};
                return (
                  <th key={at} scope="col" className="p-1 font-semibold">
                    <span title={title} className="block max-w-40 truncate px-1">
                      {title}
                    </span>
                    <select
                      aria-label={`Column “${title}”`}
                      value={target}
                      onChange={(event) => chooseColumn(title, event.target.value)}
                      className={`h-8 w-40 rounded border border-line-strong bg-surface px-1 font-normal ${target === IGNORED ? 'text-muted' : 'text-ink'}`}
                    >
                      {options.map((one) => (
                        <option key={one.key} value={one.key}>
                          {one.title}
                        </option>
                      ))}
                    </select>
                  </th>
                );
              })}
            </tr>
          </thead>
          <tbody>
            {matching.slice(0, MAX_NEW_SERVERS).map(({ line, values, isIncluded }) => (
              <tr key={line}>
                <th scope="row" className="px-2 font-normal">
                  <label className="flex min-h-6 items-center gap-2 tabular-nums">
                    <input
                      type="checkbox"
                      checked={isIncluded}
                      onChange={({ target }) => includeRows([line], target.checked)}
                    />
                    Row {line}
                  </label>
                </th>
                {order.map((at) => (
                  <td
                    key={at}
                    title={values[at]}
                    className={`max-w-40 truncate px-2 ${invalid.has(`${line} ${at}`) ? 'bg-bad-soft' : ''} ${isIncluded && columns[at]?.target !== IGNORED ? '' : 'text-muted'} ${isIncluded ? '' : 'line-through'}`}
                  >
                    {values[at]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

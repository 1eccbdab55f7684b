import { useMemo, useState } from 'react';
import type { LineMark, MarkedLine } from '#import/config/markLines.ts';
import { MARK_LABELS, summarizeLines } from '#import/config/summarizeLines.ts';
import { formatCount } from '#import/limits.ts';
import { Button } from '../../ui/Button.tsx';

/** The number of lines that are shown at first, and that each click adds. */
const PAGE = 300;
const MAX_SHOWN_TEXT = 400;
const STYLES: Readonly<Record<LineMark, string>> = {
  used: 'border-accent',
  prose: 'border-transparent text-muted',
  'left-out': 'border-warn bg-sunken',
};

/** Shows the imported text, with each line marked as used, prose or left out. */
export function MarkedLines({ lines }: { readonly lines: readonly MarkedLine[] }) {
  const [isFiltered, setFiltered] = useState(false);
  const [count, setCount] = useState(PAGE);
  const wanted = useMemo(() => lines.filter(({ mark }) => !isFiltered || mark === 'left-out'), [lines, isFiltered]);
  const summary = useMemo(() => summarizeLines(lines), [lines]);
  const hasSeveralFiles = lines[0]?.file !== lines.at(-1)?.file;
  return (
    <details open>
      <summary className="cursor-pointer py-1 font-semibold">{summary}</summary>
      <label className="flex w-fit items-center gap-2 pb-1.5">
        <input type="checkbox" checked={isFiltered} onChange={({ target }) => setFiltered(target.checked)} />
        Show only the lines that were left out
      </label>
      {/* The list can scroll, so it must be focusable. */}
      <div role="region" aria-label="Lines of the import" tabIndex={0} className="max-h-72 overflow-y-auto text-xs">
        <ol>
          {wanted.slice(0, count).map(({ file, line, text, mark, reason }, index) => {
            const previous = wanted[index - 1];
            return (
              <li key={index}>
                {hasSeveralFiles && previous?.file !== file && <p className="pt-1.5 font-semibold break-all">{file}</p>}
                <div className={`grid grid-cols-[3rem_3.5rem_minmax(0,1fr)] gap-x-2 border-l-4 ${STYLES[mark]}`}>
                  <span className="text-right font-mono text-muted">{line}</span>
                  <span>{MARK_LABELS[mark]}</span>
                  <span className="font-mono break-words whitespace-pre-wrap">
                    {text.length > MAX_SHOWN_TEXT ? `${text.slice(0, MAX_SHOWN_TEXT)}…` : text}
                  </span>
                  {reason !== undefined && reason !== previous?.reason && (
                    <span className="col-start-3 break-words text-muted italic">{reason}</span>
                  )}
                </div>
              </li>
            );
          })}
        </ol>
        {wanted.length > count && (
          <Button onClick={() => setCount(count + 10 * PAGE)}>
            Show more ({formatCount(wanted.length - count)} lines remain)
          </Button>
        )}
      </div>
    </details>
  );
}

import { memo } from 'react';
import type { Design } from '#core/model/design.ts';
import type { Color, ColorRuns } from '#platform/highlight/colorMessages.ts';
import { lineSegments } from './lineSegments.ts';
import type { Hit } from './searchFiles.ts';
import type { ReadFile } from './service/readBundle.ts';

/** Height of a line in pixels. */
export const LINE_HEIGHT = 20;

/** Each color has a contrast of at least 4.5 against marked and unmarked lines (WCAG 2.2, 1.4.3). */
const LOOKS: Readonly<Record<Color, string | undefined>> = {
  plain: undefined,
  comment: 'text-faint italic',
  word: 'text-accent',
  name: 'text-info',
  text: 'text-good',
  number: 'text-warn',
  variable: 'text-accent italic',
};

/** One line of a file, with its number, syntax highlighting and search hits. */
export const CodeLine = memo(function CodeLine({
  id,
  file,
  at,
  colors,
  hits,
  current,
  isMarked,
  isCursor,
  elements,
}: {
  readonly id: string;
  readonly file: ReadFile;
  readonly at: number;
  readonly colors: ColorRuns | undefined;
  readonly hits: readonly Hit[];
  readonly current: Hit | undefined;
  readonly isMarked: boolean;
  readonly isCursor: boolean;
  readonly elements: Design['elements'];
}) {
  const line = { start: file.startOf(at), end: file.startOf(at + 1) - 1 };
  const names = file.owners(at).flatMap((owner) => elements[owner]?.name ?? []);
  const look = isMarked ? 'border-accent bg-accent-soft' : 'border-transparent hover:bg-hover';
  return (
    <div
      id={id}
      role="option"
      aria-selected={isMarked}
      aria-posinset={at + 1}
      aria-setsize={file.count}
      aria-label={line.start === line.end ? `empty line ${at + 1}` : undefined}
      data-line={at}
      title={names.length > 0 ? `Generated from ${names.join(', ')}` : undefined}
      className={`flex h-5 items-center border-l-2 leading-5 ${names.length > 0 ? 'cursor-pointer' : ''} ${look} ${isCursor ? 'group-focus-visible:outline group-focus-visible:-outline-offset-1 group-focus-visible:outline-accent' : ''}`}
    >
      <span
        aria-hidden="true"
        className="sticky left-0 w-[6ch] shrink-0 bg-surface pr-2 text-right text-faint tabular-nums select-none"
      >
        {at + 1}
      </span>
      <span className="pr-4 whitespace-pre">
        {line.start === line.end
          ? ' '
          : lineSegments(line, colors, hits).map(({ start, end, color, hit }) => {
              const text = file.text.slice(start, end);
              if (hit === undefined)
                return (
                  <span key={start} className={LOOKS[color]}>
                    {text}
                  </span>
                );
              const isCurrent = hits[hit]?.start === current?.start;
              return (
                <mark
                  key={start}
                  data-current={isCurrent || undefined}
                  className={isCurrent ? 'bg-warn text-surface' : 'bg-warn-soft text-ink'}
                >
                  {text}
                </mark>
              );
            })}
      </span>
    </div>
  );
});

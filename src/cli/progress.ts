import { streams, type Streams } from './streams.ts';

/** Moves to the start of the line and erases it. */
const ERASE_LINE = '\r\x1b[K';

/** A status line that each update overwrites. */
export interface StatusLine {
  /** `done` is a fraction from 0 to 1, if it is known. */
  show(task: string, done?: number): void;
  /** Erases the status line. Must be called before any other output. */
  clear(): void;
}

/** Creates a status line that writes nothing unless the stream is a terminal with cursor control. */
export function createStatusLine(
  streamOf: () => Pick<Streams['stderr'], 'isTTY' | 'columns'> & { write(text: string): unknown },
  term: string | undefined,
): StatusLine {
  let shown = '';
  const replace = (text: string): void => {
    if (text === shown || !streamOf().isTTY || term === 'dumb') return;
    shown = text;
    streamOf().write(ERASE_LINE + text);
  };
  return {
    show: (task, done) => {
      const text = `${task.replace(/\p{Cc}+/gu, ' ')}...${done === undefined ? '' : ` ${Math.floor(done * 100)}%`}`;
      // Truncate to the terminal width, because a wrapped line cannot be erased.
      replace(text.slice(0, (streamOf().columns || 80) - 1));
    },
    clear: () => replace(''),
  };
}

/** The status line on standard error. */
export const progress: StatusLine = createStatusLine(() => streams().stderr, process.env['TERM']);

import type { SourceLine } from '#core/model/imported.ts';

/** Consecutive lines of a file or a paste that have one format. */
export interface Section {
  readonly file: string;
  /** The file's path on its host, if a header or shell prompt names it; otherwise the same as `file`. */
  readonly path: string;
  /** The host that a header or a prompt names. */
  readonly host: string | undefined;
  /** The number of its first line in the file. */
  readonly firstLine: number;
  readonly lines: readonly string[];
  /** Records that the line with this number was used, although the result of the parser does not cite it. */
  readonly markUsed?: (line: number) => void;
}

/** A parsed item with the source line that it came from. */
export interface Located {
  readonly at: SourceLine;
}

/** A name and a value in a file. */
export interface Setting extends Located {
  readonly name: string;
  readonly value: string;
}

/** An import message about a line that was skipped, simplified or refused. */
export interface Remark extends Located {
  readonly message: string;
  /**
   * A `note` concerns something that was kept or is unused. A `detail` is shown only beside its line. Any other remark means that a
   * comparison may miss a difference.
   */
  readonly kind?: 'note' | 'detail' | undefined;
  /** The parsed item that was not imported. Every line that it cites is marked as left out. */
  readonly leftOut?: Located | undefined;
}

/** Reports something in a file that is not imported as written. */
export type Report = (at: SourceLine, message: string, kind?: Remark['kind'], leftOut?: Located) => void;

/** A `Report` that appends to a list. */
export function reportTo(remarks: Remark[]): Report {
  return (at, message, kind, leftOut) => void remarks.push({ at, message, kind, leftOut });
}

/** Reports that an item is not imported at all, with everything that it contains. */
export function leaveOut<T extends Located>(report: Report, item: T, reason: string, kind?: Remark['kind']): void {
  report(item.at, reason, kind, item);
}

/** Thrown if a file is malformed. That file is not imported. */
export class ConfigError extends Error {
  readonly at: SourceLine;

  constructor(at: SourceLine, message: string) {
    super(message);
    this.at = at;
  }
}

/** Thrown if the input is past a limit. Unlike a malformed file or command, it always ends the import. */
export class ConfigLimitError extends ConfigError {}

const EXCERPT = 200;

/** The source line at this index of a section. Pass `text` to quote only one statement of a long line. */
export function lineAt({ file, firstLine, lines }: Section, index: number, text = lines[index] ?? ''): SourceLine {
  const excerpt = text
    .slice(0, 2 * EXCERPT)
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  return { file: file.slice(-EXCERPT), line: firstLine + index, text: excerpt.slice(0, EXCERPT) };
}

/** A line without its indentation. */
export interface TextLine extends Located {
  readonly text: string;
  readonly indent: number;
  /** Like `Section.markUsed`, for this line. */
  readonly markUsed: () => void;
}

/** The lines that are neither empty nor `#` comments. With `join`, a backslash at the end continues a line. */
export function contentLines(section: Section, { join = false }: { readonly join?: boolean } = {}): TextLine[] {
  const found: TextLine[] = [];
  for (let index = 0; index < section.lines.length; index += 1) {
    const [first, raw] = [index, section.lines[index] ?? ''];
    const parts = [raw.trim()];
    if (parts[0] === '' || parts[0]?.startsWith('#')) continue;
    if (join) {
      for (let last = raw.trim(); last.endsWith('\\'); parts.push(last)) {
        parts[parts.length - 1] = last.slice(0, -1);
        index += 1;
        last = section.lines[index]?.trim() ?? '';
      }
    }
    const text = parts.join(' ').trim();
    if (text === '') continue;
    const at = lineAt(section, first, text);
    found.push({ text, indent: raw.length - raw.trimStart().length, at, markUsed: () => section.markUsed?.(at.line) });
  }
  return found;
}

/** Returns a function that gives the index of the line at an offset in the joined lines. */
export function lineIndexer({ lines }: Section): (offset: number) => number {
  let end = 0;
  const ends = lines.map(({ length }) => (end += length + 1));
  return (offset) => {
    let [low, high] = [0, ends.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle] ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  };
}

/** Text from a file, in quotes and short enough for a message. */
export function quoted(text: string): string {
  return `"${text.length > 80 ? `${text.slice(0, 79)}…` : text}"`;
}

/** Formats a line's file and number for messages. */
export function formatSourceLocation({ file, line }: SourceLine): string {
  return `${file}:${line}`;
}

/** The last setting that has one of the names, because later settings override earlier ones. */
export function settingOf<T extends Setting>(settings: readonly T[], ...names: readonly string[]): T | undefined {
  return settings.findLast(({ name }) => names.includes(name));
}

/** The deepest nesting of sections, XML elements or devices in a configuration file. */
export const MAX_CONFIG_DEPTH = 64;

/** @throws ConfigError if the nesting is past the limit. */
export function requireDepth(depth: number, at: SourceLine): void {
  if (depth > MAX_CONFIG_DEPTH) throw new ConfigError(at, `The limit is ${MAX_CONFIG_DEPTH} levels of nesting.`);
}

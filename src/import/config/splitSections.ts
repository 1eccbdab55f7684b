import { memoizeText } from '#core/lazy.ts';
import { formatOfLine, formatOfPath, isConfirmed, type SectionFormat } from './formats.ts';
import { BRACED, braceBalance } from './nestLines.ts';
import { isProse, isSentence } from './isProse.ts';
import type { UnquotedText } from './removeQuoting.ts';
import type { TakenCommands } from './takeCommands.ts';
import type { Section } from '#formats/config/source.ts';

/** A section in a known format. Its lines of prose are blank. */
export interface DetectedSection extends Section {
  readonly format: SectionFormat;
  /** The line index of the prompt or header that introduces it. */
  readonly headingIndex: number | undefined;
}

const XML: ReadonlySet<SectionFormat | undefined> = new Set(['cib', 'gluster-xml', 'crm-mon-xml']);

interface Block extends Omit<DetectedSection, 'lines' | 'format'> {
  readonly lines: string[];
}

/** Finds the sections in a text without its commands. They end at headings and where the format changes. */
export function splitSections(
  file: string,
  { rest, headings }: Pick<TakenCommands, 'rest' | 'headings'>,
  depths: UnquotedText['depths'],
): readonly DetectedSection[] {
  let block: Block = { file, path: file, host: undefined, headingIndex: undefined, firstLine: 1, lines: [] };
  const blocks = [block];
  for (const [index, line] of rest.entries()) {
    const heading = headings.get(index);
    if (heading) {
      const [path, host] = [heading.path ?? file, heading.host ?? block.host];
      block = { file, path, host, headingIndex: index, firstLine: index + 2, lines: [] };
      blocks.push(block);
    } else block.lines.push(line);
  }
  // The name of a file says nothing about the text around its code blocks.
  return blocks.flatMap((one) =>
    splitByFormat(one, {
      expected: blocks.length === 1 || one.path !== file ? formatOfPath(one.path) : undefined,
      isWholeFile: blocks.length === 1 && formatOfPath(file) !== undefined && !depths.some(Boolean),
      depths,
    }),
  );
}

interface Surroundings {
  /** The format that the path suggests. */
  readonly expected: SectionFormat | undefined;
  /** True if the file is named like a configuration file. Prose in such a file is an error, as it is for the program that reads it. */
  readonly isWholeFile: boolean;
  readonly depths: UnquotedText['depths'];
}

interface Start {
  readonly index: number;
  readonly format: SectionFormat | undefined;
}

function splitByFormat(block: Block, { expected, isWholeFile, depths }: Surroundings): DetectedSection[] {
  const starts: Start[] = [];
  const prose = new Set<number>();
  let depth = 0;
  let closingTag: string | undefined;
  let prologue: number | undefined;
  let [isContinued, isInString] = [false, false];
  const quotingAt = (index: number): number => depths[block.firstLine - 1 + index] ?? 0;
  const isNeverClosed = memoizeText((end) =>
    end === '}'
      ? block.lines.reduce((sum, line) => sum + braceBalance(line), 0) > 0
      : !block.lines.some((line) => line.includes(end)),
  );
  for (const [index, line] of block.lines.entries()) {
    const text = line.trim();
    if (text === '' || text.startsWith('#')) continue;
    const current = starts.at(-1);
    // An excerpt that is cut off ends where the message continues.
    const end = closingTag ?? (depth > 0 ? '}' : undefined);
    if (
      end !== undefined &&
      !isWholeFile &&
      /^[A-Z]/.test(line) &&
      isReply(text.replace(/:$/, '')) &&
      isNeverClosed(end)
    )
      [depth, closingTag] = [0, undefined];
    if (closingTag === undefined && depth === 0) {
      const body = text.replace(/^<\?xml[^>]*>\s*/, '');
      const opening = openingOf(block.lines, index, body);
      if (opening === 'prologue') prologue ??= index;
      if (opening === 'prologue' || (prologue !== undefined && !opening)) continue;
      const isOther = (format: SectionFormat | undefined): boolean =>
        format !== undefined && !opening && !isWholeFile && !isContinued && !isInString && isProse(format, text);
      const format = opening ?? (current || isOther(expected) ? undefined : expected);
      if (!current || (format && startsSection(format, current.format))) {
        starts.push({ index: prologue ?? index, format });
      } else if (isOther(current.format) && !isNested(block.lines, current, index)) prose.add(index);
      prologue = undefined;
      if (XML.has(opening)) closingTag = `</${/[\w-]+/.exec(body)?.[0]}>`;
    } else if (current && quotingAt(index) < quotingAt(current.index) && isReply(text)) prose.add(index);
    if (prose.has(index)) continue;
    isContinued = text.endsWith('\\');
    if (starts.at(-1)?.format === 'reactor' && text.split(/"""|'''/).length % 2 === 0) isInString = !isInString;
    if (closingTag !== undefined && text.includes(closingTag)) closingTag = undefined;
    if (BRACED.has(starts.at(-1)?.format)) depth = Math.max(0, depth + braceBalance(text));
  }
  if (prologue !== undefined) starts.push({ index: prologue, format: undefined });
  return starts.flatMap(({ index, format }, at) => {
    const whole = {
      ...block,
      lines: block.lines.slice(index, starts[at + 1]?.index),
      firstLine: block.firstLine + index,
    };
    const lines = whole.lines.map((line, offset) => (prose.has(index + offset) ? '' : line));
    return format && isConfirmed(format, block.path, lines) ? { ...whole, lines, format } : [];
  });
}

/** In the output of pcs, an indented line belongs to the heading above it. */
function isNested(lines: readonly string[], start: Start, index: number): boolean {
  const indentAt = (at: number): number => (lines[at] ?? '').slice(0, 400).search(/\S/);
  return (
    start.format === 'pcs' &&
    indentAt(index) > 0 &&
    indentAt(index) >= indentAt(start.index) &&
    !isSentence(lines[index] ?? '')
  );
}

/** True for a mail reply in the middle of a quoted file. Less quoting alone is not proof, because wrapped lines also have less. */
function isReply(text: string): boolean {
  return isSentence(text) || (!/[;{}<>=:"/]/.test(text) && /^[A-Z]/.test(text));
}

/** What a line outside any braces opens: a format, or the declarations and comments before the root of an XML document. */
function openingOf(lines: readonly string[], index: number, text: string): SectionFormat | 'prologue' | undefined {
  if (text === '' || text.startsWith('<!')) return 'prologue';
  const format = formatOfLine(text === '{' ? (lines[index + 1] ?? '') : text);
  return format && !text.startsWith('<') && !text.includes('{') && isSentence(text) ? undefined : format;
}

function startsSection(format: SectionFormat, current: SectionFormat | undefined): boolean {
  if (XML.has(format) || format === 'lsblk') return true;

  return format !== current;
}

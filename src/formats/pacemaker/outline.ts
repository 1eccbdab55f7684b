import { contentLines, requireDepth, type Section, type TextLine } from '../config/source.ts';

/** A line and the lines that are indented below it. */
export interface Outline extends TextLine {
  readonly children: Outline[];
}

/** Nests the lines of a section by their indentation. */
export function outlineOf(section: Section): readonly Outline[] {
  const top: Outline[] = [];
  const open: Outline[] = [];
  for (const line of contentLines(section)) {
    while ((open.at(-1)?.indent ?? -1) >= line.indent) open.pop();
    const entry = { ...line, children: [] };
    (open.at(-1)?.children ?? top).push(entry);
    requireDepth(open.push(entry), line.at);
  }
  return top;
}

/** The text of a line and all lines below it, which are marked as used. */
export function readAll(entry: Outline): string {
  const lines = flatten(entry);
  for (const { markUsed } of lines) markUsed();
  return lines.map(({ text }) => text).join(' ');
}

/** The line and all lines below it. */
export function flatten(entry: Outline): Outline[] {
  return [entry, ...entry.children.flatMap(flatten)];
}

import { isPlainText } from './isProse.ts';
import { BRACED } from './nestLines.ts';
import type { ScannedText } from './scanText.ts';
import type { DetectedSection } from './splitSections.ts';

const ELISION = /^\s*[[(<]?(?:\.{3,}|…|snip)[\])>]?\s*$/;

/** Whether a text was written by someone who may have quoted only parts of files: it has prose, or marks an omission. */
export function isMessage({ whole, otherText }: ScannedText): boolean {
  return (
    otherText.some((line) => /^\p{Lu}.*[\s,:]/u.test(line.slice(0, 400)) && isPlainText(line)) ||
    whole.lines.some((line) => ELISION.test(line.slice(0, 400)))
  );
}

/**
 * The passage of a section around a line, as the indexes of its first line and of the line after it. A passage ends at prose and, in a
 * format with braces, at a blank line after an outermost closing brace.
 */
export function findExcerpt(
  { format, firstLine, lines }: DetectedSection,
  line: number,
  { otherText }: ScannedText,
): readonly [start: number, end: number] {
  const isBorder = (text: string, index: number): boolean =>
    text === '' && (Boolean(otherText[firstLine - 1 + index]) || (BRACED.has(format) && lines[index - 1] === '}'));
  const end = lines.findIndex((text, index) => index > line - firstLine && isBorder(text, index));
  return [
    lines.findLastIndex((text, index) => index < line - firstLine && isBorder(text, index)) + 1,
    end < 0 ? lines.length : end,
  ];
}

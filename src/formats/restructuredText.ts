import { oneLine } from './plainText.ts';

/** An image with its caption. `file` must be a plain file name. */
export function printFigureDirective({
  file,
  alt,
  caption,
}: Readonly<Record<'file' | 'alt' | 'caption', string>>): string {
  const paragraph = oneLine(caption) === '' ? '' : `\n\n   ${escapeRestLine(caption)}`;
  return `.. figure:: ${file}\n   :alt: ${oneLine(alt)}${paragraph}`;
}

export function printRestHeading(text: string, mark: '=' | '-' | '~'): string {
  const title = escapeRestLine(text);
  // The line must be as wide as the title, in which some characters take two columns.
  const width = [...title].reduce((sum, one) => sum + (one < '\u1100' ? 1 : 2), 0);
  return `${title}\n${mark.repeat(Math.max(4, width))}`;
}

/** Escapes a whole line. An escaped space, which is not shown, keeps it from starting a list, a table or a directive. */
export function escapeRestLine(text: string): string {
  const line = escapeRest(oneLine(text));
  return /^[\p{L}\p{N}]+(?: |$)/u.test(line) ? line : `\\ ${line}`;
}

/** Escapes inline markup, and the two hyphens that Sphinx would join into a dash. */
export function escapeRest(text: string): string {
  return text.replace(/[\\*`|_@]|:(?=\S)|-(?=-)/g, '\\$&');
}

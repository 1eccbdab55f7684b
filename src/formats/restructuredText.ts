import { oneLine } from './plainText.ts';

/** An image with its caption. `file` must be a plain file name. */
export function printFigureDirective({
  file,
  alt,
  caption,
}: Readonly<Record<'file' | 'alt' | 'caption', string>>): string {
  const paragraph = oneLine(caption) === '' ? '' : `\n\n   ${escapeRestLine(caption)}`;
  // This option has no escapes, and docutils copies it into the HTML of an SVG image as it is.
  const text = oneLine(alt)
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(/&(?=\S)/g, '& ');
  return `.. figure:: ${file}\n   :alt: ${text}${paragraph}`;
}

export function printRestHeading(text: string, mark: '=' | '-' | '~'): string {
  const title = escapeRestLine(text);
  // The line must be as wide as the title, in which some characters take two columns.
  const width = [...title].reduce((sum, one) => sum + (one < '\u1100' ? 1 : 2), 0);
  return `${title}\n${mark.repeat(Math.max(4, width))}`;
}

function escapeRestLine(text: string): string {
  return guardRestLine(escapeRest(oneLine(text)));
}

/** An escaped space, which is not shown, keeps a line from starting a list, a table or a directive. */
export function guardRestLine(line: string): string {
  return /^[\p{L}\p{N}]+(?: |$)/u.test(line) ? line : `\\ ${line}`;
}

/** Escapes inline markup, and the two hyphens that Sphinx would join into a dash. */
export function escapeRest(text: string): string {
  return text.replace(/[\\*`|_@]|:(?=\S)|-(?=-)/g, '\\$&');
}

import { dotHtml, dotText } from '#formats/dot/dotText.ts';
import { measureText } from '#formats/measureText.ts';
import type { Look } from '../model/docsLook.ts';
import type { PictureFrame, PictureLine } from '../picture/picture.ts';
import type { Attributes } from './dotLook.ts';

// The WebAssembly build of Graphviz knows only the widths of ASCII, and counts other letters as narrow. So the DOT reserves their room.
const UNKNOWN_LETTER = /[^\n -~·]/u;

/** The attribute whose value is written as an HTML-like label. */
export const HTML = 'html';

export function textWidth(lines: readonly string[], size: number): number {
  return Math.max(0, ...lines.map((line) => measureText(line, size)));
}

/** How much wider than its text Graphviz makes a shape. */
const STRETCH: Readonly<Record<string, number>> = { ellipse: 1.45, hexagon: 1.45, octagon: 1.45 };

/** The estimated width of a node in points. */
export function nodeWidth(lines: readonly string[], shape: unknown, { textSize }: Look): number {
  return Math.max(54, (textWidth(lines, textSize) + 16) * (STRETCH[String(shape)] ?? 1));
}

export function boxLabel(lines: readonly string[], shape: unknown, look: Look): Attributes {
  const width = lines.some((line) => UNKNOWN_LETTER.test(line)) ? nodeWidth(lines, shape, look) / 72 : undefined;
  return { label: dotText(lines.join('\n')), width: width?.toFixed(2) };
}

export function titleText({ title, remarks }: PictureFrame): string {
  return [title, ...remarks].join(' · ');
}

export function frameLabel(frame: PictureFrame, { isRefined, titleSize }: Look): Attributes {
  const [text, name] = [titleText(frame), dotHtml(frame.title)];
  if (name === '' || !(isRefined || UNKNOWN_LETTER.test(text))) return { label: dotText(text.trim()) };
  const html = [isRefined ? `<b>${name}</b>` : name, ...frame.remarks.map(dotHtml)].join(' · ');
  return { [HTML]: UNKNOWN_LETTER.test(text) ? withRoom(html, measureText(text, titleSize, 'bold')) : html };
}

/** An empty line is left out, because it corrupts the memory of Graphviz 16. */
export function lineLabel(line: PictureLine, { textSize }: Look): Attributes {
  // A label beside a line that runs down needs some distance from it.
  const indent = line.isLevel ? '' : '  ';
  const lines = (line.label ?? '').split(/\r?\n/).flatMap((text) => (text.trim() === '' ? [] : indent + text));
  if (lines.length === 0) return {};
  const label = UNKNOWN_LETTER.test(lines.join(''))
    ? { [HTML]: withRoom(lines.map(dotHtml).join('<br/>'), textWidth(lines, textSize)) }
    : { label: dotText(lines.join('\n')) };
  return { ...label, original: originalLabelOf(line) };
}

function withRoom(html: string, width: number): string {
  return `<table border="0" cellpadding="0" cellspacing="0"><tr><td width="${Math.ceil(width)}" align="left" balign="left">${html}</td></tr></table>`;
}

/**
 * The usual label of a line that the author has labeled, from which the DOT import learns what the line is. A name, path or address in it is not
 * in the picture, so only a label in fixed words is written. The blank keeps it from being empty.
 */
function originalLabelOf({ meaning, originalLabel }: PictureLine): string | undefined {
  if (!originalLabel || meaning === 'plain' || meaning === 'dependency' || meaning === 'member') return undefined;
  return ` ${meaning === 'access' || meaning === 'replication' ? dotText(originalLabel.join('\n')) : ''}`;
}

import { dotHtml, dotText } from '#formats/dot/dotText.ts';
import { measureText, wrapText } from '#formats/measureText.ts';
import type { Look } from '../model/docsLook.ts';
import type { PictureFrame, PictureLine } from '../picture/picture.ts';
import type { Attributes } from './dotLook.ts';

// The WebAssembly build of Graphviz knows only the widths of ASCII, and counts other letters as narrow. So the DOT reserves their room.
export const UNKNOWN_LETTER = /[^\n -~·]/u;

/** The attribute whose value is written as an HTML-like label. */
export const HTML = 'html';

/** In points. */
const NOTE_WIDTH = 460;

export function textWidth(lines: readonly string[], size: number): number {
  return Math.max(0, ...lines.map((line) => measureText(line, size)));
}

export function titleText({ title, remarks }: PictureFrame): string {
  return [title, ...remarks].join(' · ');
}

export function frameLabel(frame: PictureFrame, { isRefined, titleSize, font }: Look): Attributes {
  const [text, name] = [titleText(frame), dotHtml(frame.title)];
  if (name === '' || !(isRefined || UNKNOWN_LETTER.test(text))) return { label: dotText(text.trim()) };
  // Remarks in another weight would start where Graphviz believes that the name ends.
  const [first, ...rest] = UNKNOWN_LETTER.test(name) ? [dotHtml(text)] : [name, ...frame.remarks.map(dotHtml)];
  const html = [isRefined ? `<b>${first}</b>` : first, ...rest].join(' · ');
  return {
    [HTML]: UNKNOWN_LETTER.test(text) ? withRoom(html, measureText(text, titleSize * font.stretch, 'bold')) : html,
  };
}

export function lineLabel(line: PictureLine, { textSize, font }: Look): Attributes {
  // A label beside a line that runs down needs some distance from it.
  const indent = line.isLevel ? '' : '  ';
  const lines = (line.label ?? '').split(/\r?\n/).flatMap((text) => (text.trim() === '' ? [] : indent + text));
  return lines.length === 0
    ? {}
    : { ...labelOf(lines, textSize * font.stretch, '\\n'), original: originalLabelOf(line) };
}

/** Graphviz does not wrap text. */
export function notesLabel(notes: readonly string[], { titleSize, font }: Look): Attributes {
  const size = titleSize * font.stretch;
  const lines = notes
    .flatMap((note) => note.split('\n'))
    .flatMap((text) => wrapText(text, NOTE_WIDTH, { size }, Infinity));
  return lines.length === 0 ? {} : labelOf(lines, size, '\\l');
}

/** No line may be empty, because that corrupts the memory of Graphviz 16. */
function labelOf(lines: readonly string[], size: number, lineEnd: '\\n' | '\\l'): Attributes {
  if (UNKNOWN_LETTER.test(lines.join(''))) {
    return { [HTML]: withRoom(lines.map((text) => dotHtml(text) || ' ').join('<br/>'), textWidth(lines, size)) };
  }
  return { label: lines.map((text) => dotText(text) || ' ').join(lineEnd) + (lineEnd === '\\l' ? lineEnd : '') };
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

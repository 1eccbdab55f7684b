/**
 * Advance widths of Helvetica for U+0020 to U+007E in thousandths of the font size (Adobe Font Metrics of Helvetica).
 * Arial and Liberation Sans have the same widths.
 */
const HELVETICA = [
  278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556,
  556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833,
  722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556,
  556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334,
  260, 334, 584,
] as const;

/** Bold letters are about a twentieth wider (Helvetica-Bold against Helvetica, averaged over English text). */
const BOLD = 1.06;

/** Width of a line of text in points, in Helvetica at `size` points. Wide scripts and emoji count as one em. */
export function measureText(text: string, size: number, weight: 'normal' | 'bold' = 'normal'): number {
  let units = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.codePointAt(at) ?? 0;
    units += widthOf(code);
    if (code > 0xff_ff) at += 1;
  }
  return (units * size * (weight === 'bold' ? BOLD : 1)) / 1000;
}

function widthOf(code: number): number {
  if (code < 0x20) return 0;
  const known = HELVETICA[code - 0x20];
  if (known !== undefined) return known;
  // From Hangul Jamo on, letters fill a square. Latin, Greek and Cyrillic ones are about as wide as an "O" or an "o".
  if (code >= 0x1100) return 1000;
  return /\p{Lu}/u.test(String.fromCharCode(code)) ? 800 : 600;
}

/** The text, cut with an ellipsis if it is wider than `width` points. */
export function fitText(text: string, width: number, size: number, weight: 'normal' | 'bold' = 'normal'): string {
  if (measureText(text, size, weight) <= width) return text;
  const letters = [...text];
  while (letters.length > 0 && measureText(`${letters.join('')}…`, size, weight) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}

/** The font properties needed to measure text. */
export interface Font {
  readonly size: number;
  readonly weight?: 'bold';
}

/**
 * Breaks text into lines of at most `width` points: at spaces, or after a slash, dot or hyphen, or else within a word.
 * Text beyond `maxLines` is replaced by an ellipsis.
 */
export function wrapText(text: string, width: number, { size, weight }: Font, maxLines: number): string[] {
  if (text.trim() !== '' && measureText(text, size, weight) <= width) return [text.trim()];
  const lines: string[] = [];
  let rest = [...text.trim()];
  while (rest.length > 0) {
    let [fitting, used] = [0, 0];
    for (const character of rest) {
      used += measureText(character, size, weight);
      if (used > width + 0.01 && fitting > 0) break;
      fitting += 1;
    }
    if (fitting === rest.length) return [...lines, rest.join('')];
    if (lines.length === maxLines - 1) {
      return [...lines, fitText(rest.slice(0, fitting + 1).join(''), width, size, weight)];
    }
    const head = rest.slice(0, fitting + 1);
    const breaks = [head.lastIndexOf(' '), head.slice(0, -1).findLastIndex((one) => '/.-:'.includes(one)) + 1];
    const end = breaks.find((at) => at > fitting / 3) ?? fitting;
    lines.push(rest.slice(0, end).join('').trimEnd());
    rest = [...rest.slice(end).join('').trimStart()];
  }
  return lines;
}

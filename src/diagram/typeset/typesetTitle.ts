import { singleLine } from '#formats/dot/dotText.ts';
import type { Outline } from '../cards/arrangement.ts';
import { spanTitle } from '../cards/frameSpans.ts';
import { wrapText } from '#formats/measureText.ts';
import { FONTS, widthOf } from './typesetCard.ts';

/** The dimensions of a frame, in points. */
export const FRAME = { padding: 12, tightPadding: 8, titleHeight: 30 } as const;
export const TITLE_LINE_HEIGHT = 16;

const MAX_WIDTH = 520;

export interface TypesetTitle {
  readonly lines: readonly string[];
  readonly width: number;
  /** The height of the lines after the first. */
  readonly extraHeight: number;
}

/** The title of a frame. It keeps the author's line breaks, and a long line wraps. */
export function typesetTitle(outline: Outline): TypesetTitle {
  const lines = spanTitle(outline)
    .split('\n')
    .flatMap((line) => wrapText(singleLine(line), MAX_WIDTH, FONTS.title, Infinity));
  return {
    lines,
    width: Math.max(0, ...lines.map((line) => widthOf(line, 'title'))),
    extraHeight: Math.max(0, lines.length - 1) * TITLE_LINE_HEIGHT,
  };
}

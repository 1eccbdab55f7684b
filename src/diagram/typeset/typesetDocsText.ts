import { cleanText } from '#formats/dot/dotText.ts';
import type { Size } from '../layout/layout.ts';
import { measureText, wrapText } from '#formats/measureText.ts';

/** The size and the line height of Graphviz's own text. */
export const DOCS_TEXT = { size: 14, leading: 17 } as const;

const MAX_WIDTH = 420;

export interface DocsText extends Size {
  readonly lines: readonly string[];
}

/** A title or label of the docs style. It keeps the author's line breaks, and a long line wraps. */
export function typesetDocsText(text: string): DocsText {
  const lines = cleanText(text)
    .split('\n')
    .flatMap((line) => wrapText(line, MAX_WIDTH, DOCS_TEXT, Infinity));
  const width = 2 * Math.ceil(Math.max(0, ...lines.map((line) => measureText(line, DOCS_TEXT.size))) / 2);
  return { lines, width, height: lines.length * DOCS_TEXT.leading };
}

/** The ellipse that Graphviz draws around a label. */
export function ellipseAround({ width, height }: Size): Size {
  const outer = Math.max(36, (height + 8) * Math.SQRT2);
  const stretch = 1 / Math.sqrt(1 - ((height + 8) / outer) ** 2);
  return { width: 2 * Math.round(Math.max(54, (width + 15) * stretch) / 2), height: 2 * Math.round(outer / 2) };
}

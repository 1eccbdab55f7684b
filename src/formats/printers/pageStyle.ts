import { fitText } from '../measureText.ts';
import { oneLine } from '../plainText.ts';

// The look of a printed page, which HTML and Word share. Sizes are in points.

export const CELL_PADDING = { x: 4, y: 1.5 } as const;

export const LIST_INDENT = 14;

export interface TextStyle {
  readonly size: number;
  /** The space above and below a paragraph. Of two adjacent spaces, the larger one applies. */
  readonly before: number;
  readonly after: number;
  readonly isBold?: boolean;
  readonly color?: 'accent' | 'muted';
}

export const LINE_HEIGHT = 1.25;

export const TEXT_STYLES = {
  title: { size: 26, before: 130, after: 8, isBold: true, color: 'accent' },
  /** The title of a document without a cover. */
  plainTitle: { size: 18, before: 0, after: 8, isBold: true, color: 'accent' },
  subtitle: { size: 15, before: 0, after: 28, color: 'muted' },
  fact: { size: 11, before: 0, after: 4 },
  contents: { size: 14, before: 60, after: 8, isBold: true, color: 'accent' },
  entry: { size: 11, before: 0, after: 5 },
  section: { size: 14, before: 14, after: 5, isBold: true, color: 'accent' },
  heading: { size: 10.5, before: 9, after: 3, isBold: true, color: 'accent' },
  body: { size: 9.5, before: 5, after: 5 },
  item: { size: 9.5, before: 0, after: 2 },
  caption: { size: 8.5, before: 6, after: 3, color: 'muted' },
  cell: { size: 8.5, before: 0, after: 0 },
  footer: { size: 8, before: 0, after: 0, color: 'muted' },
} as const satisfies Record<string, TextStyle>;

export const POINTS_PER_MM = 72 / 25.4;

/** The title, shortened to leave room for the page number. */
export function footerTitle(title: string): string {
  return fitText(oneLine(title), 380, TEXT_STYLES.footer.size);
}

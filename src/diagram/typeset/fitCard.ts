import type { Rect } from '../layout/layout.ts';
import type { Card } from '../model/cardDiagram.ts';
import { CARD, isBox, LINE_HEIGHT, typesetHeader, typesetRow, type TextBlock, type TextLine } from './typesetCard.ts';
import type { PlacedRow, TypesetCard } from './typesetPeers.ts';

const SCALES = [1, 0.9, 0.8, 0.75, 0.7, 0.65, 0.6];

/** Typesets a card in the place that it has in another diagram. Undefined if it has other rows there, or if its text does not fit. */
export function fitCard(own: TypesetCard, place: TypesetCard): TypesetCard | undefined {
  const { card } = own;
  const rows = own.rows.flatMap(({ row }, at): PlacedRow[] => {
    // The one row of a compact card is named after whichever service comes first.
    const { rect } = place.rows.find((one) => one.row.slotKey === row.slotKey) ?? place.rows[at] ?? {};
    const lines = rect && fitLines((width) => typesetRow(row, width), rect);
    return lines ? [{ row, rect, lines }] : [];
  });
  const lines =
    isBox(card) || card.isNarrow
      ? fitBox(card, { ...place.rect, height: place.headerHeight })
      : typesetHeader(card, place.rect.width).lines;
  const hasAllRows =
    rows.length === own.rows.length && new Set(rows.map(({ rect }) => rect)).size === place.rows.length;
  return lines && hasAllRows ? { ...place, card, lines, rows } : undefined;
}

export function fitBox(card: Card, rect: Rect): readonly TextLine[] | undefined {
  return fitLines((width) => typesetHeader(card, width), rect);
}

/** Text that needs more room than it has first gives up its padding, and then shrinks. */
function fitLines(typeset: (width: number) => TextBlock, { width, height }: Rect): readonly TextLine[] | undefined {
  const margins = CARD.textLeft + CARD.padding;
  for (const scale of SCALES) {
    const block = typeset(margins + (width - margins) / scale);
    if (scale === 1 && block.height <= height) return block.lines;
    const [first = 0, last = 0] = [block.lines[0]?.y, block.lines.at(-1)?.y];
    const spare = height - (last - first + LINE_HEIGHT) * scale;
    if (spare < 1) continue;
    return block.lines.map((line) => ({
      ...line,
      x: CARD.textLeft + (line.x - CARD.textLeft) * scale,
      y: spare / 2 + (line.y - first + 11) * scale,
      scale,
    }));
  }
  return undefined;
}

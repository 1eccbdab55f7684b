import { createKeyedCache } from '#core/keyedCache.ts';
import type { Block } from '../cards/arrangement.ts';
import { assignSlots } from '../cards/assignSlots.ts';
import type { Rect } from '../layout/layout.ts';
import type { Card, Row } from '../model/cardDiagram.ts';
import { cardWidth, typesetHeader, typesetRow, type TextLine } from './typesetCard.ts';

export interface PlacedRow {
  readonly row: Row;
  readonly rect: Rect;
  readonly lines: readonly TextLine[];
}

export interface TypesetCard {
  readonly card: Card;
  readonly rect: Rect;
  /** The height of the title and the fact lines below it. */
  readonly headerHeight: number;
  readonly lines: readonly TextLine[];
  readonly rows: readonly PlacedRow[];
}

const known = createKeyedCache<Card, readonly TypesetCard[]>();

/** Typesets the cards of a block at the origin, with equal size and aligned rows. Unchanged cards give the same objects. */
export function typesetPeers(block: Block): readonly TypesetCard[] {
  const { cards, links } = block;
  return known(cards[0], [...cards, ...links.flatMap(({ from, to }) => [from.rowId, to.rowId])], () => {
    const [slots, width] = [assignSlots(block), Math.max(...cards.map(cardWidth))];
    const headers = cards.map((card) => typesetHeader(card, width));
    const texts = slots.map((rows) => rows.map((row) => row && typesetRow(row, width)));
    const facts = slots.filter((rows) => rows.some((row) => row?.section === 'fact')).length;
    let y = Math.max(...headers.map((header) => header.height)) - (facts > 0 ? 5 : 0);
    let headerHeight = y;
    const rects = texts.map((rows, slot): Rect => {
      const rect = { x: 0, y, width, height: Math.max(...rows.map((text) => text?.height ?? 0)) };
      y += rect.height + (slot === facts - 1 ? 5 : 0);
      if (slot < facts) headerHeight = y;
      return rect;
    });
    return cards.map((card, column) => ({
      card,
      rect: { x: 0, y: 0, width, height: y },
      headerHeight,
      lines: headers[column]?.lines ?? [],
      rows: rects.flatMap((rect, slot) => {
        const row = slots[slot]?.[column];
        return row ? [{ row, rect, lines: texts[slot]?.[column]?.lines ?? [] }] : [];
      }),
    }));
  });
}

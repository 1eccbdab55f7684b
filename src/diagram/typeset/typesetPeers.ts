import { createKeyedCache } from '#core/keyedCache.ts';
import type { Block } from '../cards/arrangement.ts';
import { assignSlots } from '../cards/assignSlots.ts';
import type { Rect } from '../layout/layout.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';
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
  /** Set for a card that is smaller than its peers: how far it is below their top. */
  readonly drop?: number;
}

const known = createKeyedCache<Card, Map<number | undefined, readonly TypesetCard[]>>();

/**
 * Typesets the cards of a block at the origin, with equal size and aligned rows. An almost empty card keeps its own size. Unchanged cards give the
 * same objects.
 */
export function typesetPeers(block: Block, wrapWidth?: number): readonly TypesetCard[] {
  const { cards, links, isStacked } = block;
  const key = [isStacked, ...cards, ...links.flatMap(({ meaning, from, to }) => [meaning, from.rowId, to.rowId])];
  const settings = known(cards[0], key, () => new Map());
  const typeset = settings.get(wrapWidth) ?? typesetBlock(block, wrapWidth);
  settings.set(wrapWidth, typeset);
  return typeset;
}

function typesetBlock({ cards, links, isStacked }: Block, wrapWidth: number | undefined): TypesetCard[] {
  const small = findAlmostEmpty(cards, links);
  const full = cards.filter((card) => !small.has(card));
  const widthFor = (own: readonly Card[]): number =>
    Math.max(...(isStacked ? cards : own).map((card) => cardWidth(card, wrapWidth)));
  const peers = typesetAligned(full, links, widthFor(full));
  const others = typesetAligned([...small], links, widthFor([...small]));
  const typeset = [...peers, ...others.map((one) => ({ ...one, drop: dropOf(one, peers, links) }))];
  const byCard = new Map(typeset.map((one) => [one.card, one]));
  return cards.flatMap((card) => byCard.get(card) ?? []);
}

/** The cards that run, mount and replicate nothing, and have at most half the rows of a peer, such as a witness. */
function findAlmostEmpty(cards: readonly Card[], links: readonly Link[]): ReadonlySet<Card> {
  const countOf = ({ rows }: Card): number => rows.filter(({ section }) => section !== 'fact').length;
  const most = Math.max(...cards.map(countOf));
  const replicas = new Set(
    links.flatMap(({ meaning, from, to }) => (meaning === 'replication' ? [from.cardId, to.cardId] : [])),
  );
  return new Set(
    cards.filter(
      (card) =>
        countOf(card) <= Math.min(most / 2, most - 2) &&
        !replicas.has(card.elementId) &&
        card.rows.every(({ section }) => section === 'fact' || section === 'disk'),
    ),
  );
}

/** A small card is level with its peers, or else lower, so that its linked row is level with theirs. */
function dropOf(small: TypesetCard, peers: readonly TypesetCard[], links: readonly Link[]): number {
  const middleIn = (cards: readonly TypesetCard[], { from, to }: Link): number | undefined => {
    const { rect } = cards.flatMap(({ rows }) => rows).find(({ row }) => [from.rowId, to.rowId].includes(row.id)) ?? {};
    return rect && rect.y + rect.height / 2;
  };
  const [drop = 0] = links.flatMap((link) => {
    const [own, other] = [middleIn([small], link), middleIn(peers, link)];
    return own === undefined || other === undefined ? [] : [other - own];
  });
  return Math.max(0, drop);
}

function typesetAligned(cards: readonly Card[], links: readonly Link[], width: number): TypesetCard[] {
  const slots = assignSlots({ cards, links });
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
}

import type { ElementId } from '#core/model/element.ts';
import type { Block, FrameSpan } from '../cards/arrangement.ts';
import { assignSlots, type Slot } from '../cards/assignSlots.ts';
import type { Link, Row } from '../model/cardDiagram.ts';
import { drawLanes, LANE_HEIGHT, planLanes, PORT_PITCH } from './lanes.ts';
import type { Point } from './layout.ts';
import { labelWidth, withWrappedLabel } from './lineLabels.ts';
import type { PlacedCard, PlacedLink, PlacedSpan, Scene } from './scene.ts';
import { cardWidth, typesetHeader, typesetRow, widthOf } from './typesetCard.ts';
import { typesetTitle } from './typesetTitle.ts';

/** The dimensions of a frame, in points. */
export const FRAME = { padding: 12, titleHeight: 30 } as const;

/** How many edges to other blocks end at the top and at the bottom of each card. */
export type Exits = Readonly<Record<'top' | 'bottom', ReadonlyMap<ElementId, number>>>;

/** The layout of a block, with its top left corner at the origin. */
export interface BlockLayout {
  readonly width: number;
  readonly height: number;
  readonly scene: Scene;
  /** The x of each edge that ends at a card, from left to right. */
  portsOf(cardId: ElementId, side: 'top' | 'bottom'): readonly number[];
  /** For stacked cards, an edge turns from its port to the side of its card. Maps the port's x to that end point. */
  readonly sideEnds?: ReadonlyMap<number, Point>;
}

/** A link between rows at the same height on neighboring cards: a straight line. */
interface FacingLink {
  readonly link: Link;
  readonly slot: number;
  /** The index of the card at the link's left end. */
  readonly column: number;
  readonly rows: readonly [Row, Row];
  readonly isLeftward: boolean;
}

/** Puts the cards of a block in a row, with equal size and aligned rows, and draws the frames and lines that stay inside. */
export function layoutBlock(block: Block, exits: Exits): BlockLayout {
  const { cards, spans } = block;
  const slots = assignSlots(block);
  const { facing, others } = findFacing(block, slots);
  const lanes = planLanes(block, others, exits.bottom);
  const topPorts = (column: number): number => exits.top.get(cards[column]?.elementId ?? '') ?? 0;

  const width = Math.max(
    ...cards.map(cardWidth),
    ...cards.map((_card, column) => PORT_PITCH * (Math.max(topPorts(column), lanes.portCount(column)) + 2)),
    ...spans.map((span) => widthForTitle(span, topPorts)),
  );
  const closing = (column: number): number => FRAME.padding * spans.filter((span) => span.last === column).length;
  const opening = (column: number): number => FRAME.padding * spans.filter((span) => span.first === column).length;
  const lefts = [opening(0)];
  for (let column = 0; column + 1 < cards.length; column += 1) {
    const frames = closing(column) + opening(column + 1);
    const gap = Math.max(frames + gapFor(facing, column), lanes.pitchAfter(column) - width);
    lefts.push((lefts[column] ?? 0) + width + gap);
  }
  const leftOf = (column: number): number => lefts[column] ?? 0;

  const depth = Math.max(0, ...spans.map((span) => span.level + 1));
  const titleRoom = (level: number): number =>
    level === 0 && spans[0]?.title === ''
      ? FRAME.padding
      : FRAME.titleHeight +
        Math.max(...spans.map((span) => (span.level === level ? typesetTitle(span).extraHeight : 0)));
  const topOf = (level: number): number => (level === 0 ? 0 : topOf(level - 1) + titleRoom(level - 1));
  const placed = placeCards(block, slots, { width, top: topOf(depth), leftOf });
  const cardsBottom = topOf(depth) + (placed[0]?.rect.height ?? 0);
  // Lanes run inside the frames that surround all cards, and below frames that surround only some.
  const whole = spans.filter((span) => span.first === 0 && span.last === cards.length - 1);
  const lanesTop = cardsBottom + (depth - whole.length) * FRAME.padding;
  const bottomOf = (level: number): number =>
    cardsBottom + (depth - level) * FRAME.padding + (level < whole.length ? lanes.levels * LANE_HEIGHT : 0);
  const placedSpans = spans.map((span): PlacedSpan => {
    const inside = spans.filter((other) => other.level >= span.level);
    const x = leftOf(span.first) - FRAME.padding * inside.filter((other) => other.first === span.first).length;
    const right = leftOf(span.last) + width + FRAME.padding * inside.filter((other) => other.last === span.last).length;
    const rect = { x, y: topOf(span.level), width: right - x, height: bottomOf(span.level) - topOf(span.level) };
    return { span, rect, parent: innermostSpan(spans, span.first, span.level) };
  });
  const inLanes = drawLanes(lanes, placed, { top: lanesTop, parent: whole.at(-1) });
  const straight = facing.map((one) => {
    const free = [leftOf(one.column) + width + closing(one.column), leftOf(one.column + 1) - opening(one.column + 1)];
    return drawFacing(one, placed, ((free[0] ?? 0) + (free[1] ?? 0)) / 2);
  });
  return {
    width: leftOf(cards.length - 1) + width + closing(cards.length - 1),
    height: Math.max(bottomOf(0), lanesTop + lanes.levels * LANE_HEIGHT + (lanes.levels > 0 ? 4 : 0)),
    scene: { spans: placedSpans, cards: placed, buses: inLanes.buses, links: [...straight, ...inLanes.links] },
    portsOf: (cardId, side) => {
      const column = cards.findIndex((card) => card.elementId === cardId);
      const center = leftOf(column) + width / 2;
      if (side === 'bottom') return lanes.offsets(column).exits.map((offset) => center + offset);
      const count = topPorts(column);
      // Titles are on the left, so edges pass them on the right.
      const last = depth > 0 ? leftOf(column) + width - 1.5 * PORT_PITCH : center + ((count - 1) * PORT_PITCH) / 2;
      return Array.from({ length: count }, (_, at) => last - (count - 1 - at) * PORT_PITCH);
    },
  };
}

/** The innermost span that surrounds a card and has a level less than `below`. */
export function innermostSpan(spans: readonly FrameSpan[], column: number, below: number): FrameSpan | undefined {
  return spans.findLast((span) => span.level < below && span.first <= column && column <= span.last);
}

/** The card width at which a title fits into its frame, left of the first edge that enters it. */
function widthForTitle(span: FrameSpan, topPorts: (column: number) => number): number {
  const title = Math.ceil(typesetTitle(span).width / 12) * 12;
  let last = span.first;
  while (last < span.last && topPorts(last) === 0) last += 1;
  const ports = topPorts(last) === 0 ? 0 : (topPorts(last) + 1) * PORT_PITCH;
  return Math.ceil((title + ports + 4) / (last - span.first + 1));
}

function findFacing(
  { cards, links }: Block,
  slots: readonly Slot[],
): { readonly facing: FacingLink[]; readonly others: Link[] } {
  const places = new Map(
    slots.flatMap((rows, slot) =>
      rows.flatMap((row, column) => (row ? [[row.id, { row, slot, column }] as const] : [])),
    ),
  );
  const [facing, others, taken] = [[] as FacingLink[], [] as Link[], new Set<number>()];
  for (const link of links.map(withWrappedLabel)) {
    const [from, to] = [places.get(link.from.rowId ?? ''), places.get(link.to.rowId ?? '')];
    const column = Math.min(from?.column ?? 0, to?.column ?? 0);
    const place = (from?.slot ?? 0) * cards.length + column;
    const isFacing = from && to && from.slot === to.slot && Math.abs(from.column - to.column) === 1;
    if (isFacing && !taken.has(place) && link.label.length <= 2) {
      taken.add(place);
      facing.push({ link, slot: from.slot, column, rows: [from.row, to.row], isLeftward: to.column < from.column });
    } else others.push(link);
  }
  return { facing, others };
}

/** The gap to the right of a card. Labeled gaps have the same width throughout a block. */
function gapFor(facing: readonly FacingLink[], column: number): number {
  const isLabeled = facing.some((one) => one.column === column && one.link.label.length > 0);
  if (!isLabeled) return facing.length > 0 ? 32 : 16;
  return Math.max(...facing.map(({ link }) => labelWidth(link.label))) + 52;
}

/** Typesets cards with equal size and aligned rows. */
export function placeCards(
  { cards, spans }: Pick<Block, 'cards' | 'spans'>,
  slots: readonly Slot[],
  { width, top, leftOf }: { readonly width: number; readonly top: number; leftOf(column: number): number },
): PlacedCard[] {
  const headers = cards.map((card) => typesetHeader(card, width));
  const texts = slots.map((rows) => rows.map((row) => row && typesetRow(row, width)));
  const facts = slots.filter((rows) => rows.some((row) => row?.section === 'fact')).length;
  const heights = texts.map((rows) => Math.max(...rows.map((text) => text?.height ?? 0)));
  let y = Math.max(...headers.map((header) => header.height)) - (facts > 0 ? 5 : 0);
  let headerHeight = y;
  const tops = heights.map((height, slot) => {
    const own = y;
    y += height + (slot === facts - 1 ? 5 : 0);
    if (slot < facts) headerHeight = y;
    return own;
  });
  return cards.map((card, column) => {
    const x = leftOf(column);
    return {
      card,
      rect: { x, y: top, width, height: y },
      parent: innermostSpan(spans, column, Infinity),
      headerHeight,
      lines: headers[column]?.lines ?? [],
      rows: slots.flatMap(({ [column]: row }, slot) => {
        const rect = { x, y: top + (tops[slot] ?? 0), width, height: heights[slot] ?? 0 };
        return row ? [{ row, rect, lines: texts[slot]?.[column]?.lines ?? [] }] : [];
      }),
    };
  });
}

function drawFacing(
  { link, column, rows, isLeftward }: FacingLink,
  cards: readonly PlacedCard[],
  middle: number,
): PlacedLink {
  const rectOf = (at: number): PlacedCard['rect'] | undefined =>
    cards[at]?.rows.find(({ row }) => rows.includes(row))?.rect;
  const { x = 0, y: top = 0, width = 0, height = 0 } = rectOf(column) ?? {};
  const [left, right, y] = [x + width, rectOf(column + 1)?.x ?? 0, top + height / 2];
  const [start, end] = isLeftward ? [right, left] : [left, right];
  const reach = link.label.length === 0 ? 0 : labelWidth(link.label) / 2 + 9;
  return {
    link,
    points: [
      [start, y],
      [end, y],
    ],
    ends: [{ row: rows[0] }, { row: rows[1] }],
    label: link.label.map((line, at) => [middle - widthOf(line, 'detail') / 2, at === 0 ? y - 6 : y + 14]),
    badge: [middle + (isLeftward ? reach : -reach), y],
  };
}

import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { singleLine } from '#formats/dot/dotText.ts';
import type { Block, FrameSpan } from '../cards/arrangement.ts';
import { assignSlots } from '../cards/assignSlots.ts';
import type { Link, LinkEnd } from '../model/cardDiagram.ts';
import { PORT_PITCH } from './lanes.ts';
import type { Point } from './layout.ts';
import { FRAME, innermostSpan, placeCards, type BlockLayout, type Exits } from './layoutBlock.ts';
import { busLabelWidth, busNameWidth, labelWidth } from './lineLabels.ts';
import { spreadPositions } from './routing.ts';
import type { PlacedBus, PlacedCard, PlacedLink, PlacedSpan } from './scene.ts';
import { cardWidth } from './typesetCard.ts';
import { typesetTitle } from './typesetTitle.ts';

const CARD_GAP = 16;

/** A horizontal line from the right side of a card to a vertical track. */
interface Stub {
  readonly cardId: ElementId;
  readonly track: number;
  /** The id of the row at which it should start, or of that row's element. */
  readonly rowId?: string | undefined;
}

/** Stacks the cards of a block. Every line leaves a card on the right, passes the labels, and runs in a vertical track. */
export function layoutColumn(block: Block, exits: Exits): BlockLayout {
  const { cards, spans, buses } = block;
  const links = block.links.map(withOneLine);
  const leaving = (side: keyof Exits): ElementId[] =>
    cards.flatMap(({ elementId }) => Array.from({ length: exits[side].get(elementId) ?? 0 }, () => elementId));
  let tracks = 0;
  const stubAt = ({ cardId, rowId }: LinkEnd, track: number): Stub => ({ cardId, rowId, track });
  const linkStubs = links.map(({ from, to }) => [stubAt(from, tracks), stubAt(to, tracks++)] as const);
  const busStubs = buses.map((bus) => {
    const track = tracks++;
    return bus.links.map(({ from, elementId }): Stub => ({ cardId: from.cardId, rowId: elementId, track }));
  });
  const exitStubs = {
    top: leaving('top').map((cardId): Stub => ({ cardId, track: tracks++ })),
    bottom: leaving('bottom')
      .toReversed()
      .map((cardId): Stub => ({ cardId, track: tracks++ })),
  };
  const stubs = groupBy(
    [linkStubs.flat(), busStubs.flat(), exitStubs.top, exitStubs.bottom].flat(),
    (stub) => stub.cardId,
  );

  const depth = Math.max(0, ...spans.map((span) => span.level + 1));
  const whole = spans.filter((span) => span.first === 0 && span.last === cards.length - 1);
  const titles = spans.map((span) => Math.ceil(typesetTitle(span).width / 12) * 12);
  const width = Math.max(...cards.map(cardWidth), ...titles);
  const [left, right] = [depth * FRAME.padding, depth * FRAME.padding + width];
  const labelX = right + (depth - whole.length + 1) * FRAME.padding;
  const labels = [
    ...links.map((link) => labelWidth(link.label) + 20),
    ...buses.map((bus) => busLabelWidth(bus.network)),
  ];
  const trackX = (track: number): number => labelX + Math.max(0, ...labels) + (track + 0.5) * PORT_PITCH;
  const inner = tracks === 0 ? labelX - FRAME.padding : trackX(tracks - 0.5);
  const rightOf = (span: FrameSpan): number =>
    whole.includes(span)
      ? inner + (whole.length - span.level) * FRAME.padding
      : right + (depth - span.level) * FRAME.padding;

  let y = 0;
  const [tops, bottoms] = [new Map<FrameSpan, number>(), new Map<FrameSpan, number>()];
  const placed = cards.flatMap((card, at): PlacedCard[] => {
    if (at > 0) y += CARD_GAP;
    for (const span of spans.filter(({ first }) => first === at)) {
      tops.set(span, y);
      y += span.title === '' ? FRAME.padding : FRAME.titleHeight + typesetTitle(span).extraHeight;
    }
    const slots = assignSlots({ cards: [card], links: [] });
    const [one] = placeCards({ cards: [card], spans: [] }, slots, { width, top: y, leftOf: () => left });
    if (!one) return [];
    const height = Math.max(one.rect.height, ((stubs.get(card.elementId)?.length ?? 0) + 1) * PORT_PITCH);
    y += height;
    for (const span of spans.filter(({ last }) => last === at).reverse()) bottoms.set(span, (y += FRAME.padding));
    return [{ ...one, rect: { ...one.rect, height }, parent: innermostSpan(spans, at, Infinity) }];
  });
  const placedSpans = spans.map((span): PlacedSpan => {
    const [x, top] = [span.level * FRAME.padding, tops.get(span) ?? 0];
    const rect = { x, y: top, width: rightOf(span) - x, height: (bottoms.get(span) ?? 0) - top };
    return { span, rect, parent: innermostSpan(spans, span.first, span.level) };
  });

  const heights = new Map(placed.flatMap((card) => placeStubs(stubs.get(card.card.elementId) ?? [], card)));
  const yOf = (stub: Stub): number => heights.get(stub) ?? 0;
  const pointsOf = (stub: Stub): Point[] => [right, trackX(stub.track)].map((x) => [x, yOf(stub)]);
  const anchorOf = ({ cardId }: Stub): PlacedLink['ends'][0] => ({
    card: cards.find((card) => card.elementId === cardId) ?? cards[0],
  });
  const lines = linkStubs.flatMap(([from, to], at): PlacedLink[] => {
    const [link, top] = [links[at], Math.min(yOf(from), yOf(to))];
    if (!link) return [];
    const points = [...pointsOf(from), ...pointsOf(to).reverse()];
    const label = link.label.map((): Point => [labelX, top - 4]);
    return [
      { link, points, ends: [anchorOf(from), anchorOf(to)], label, badge: [labelX + labelWidth(link.label) + 10, top] },
    ];
  });
  const placedBuses = buses.map(({ network, links: own }, at): PlacedBus => {
    const ends = busStubs[at] ?? [];
    ends.forEach((stub, end) => {
      const [link, badge] = [own[end], [right + 9, yOf(stub)] as const];
      if (link)
        lines.push({ link, points: pointsOf(stub), ends: [anchorOf(stub), { card: network }], label: [], badge });
    });
    const [x, top, bottom] = [trackX(ends[0]?.track ?? 0), Math.min(...ends.map(yOf)), Math.max(...ends.map(yOf))];
    const label = { x: labelX, y: top - 14.5, width: busNameWidth(network), height: 13 };
    return { network, from: [x, top], to: [x, bottom], label, parent: whole.at(-1) };
  });
  return {
    width: inner + whole.length * FRAME.padding,
    height: y,
    scene: { spans: placedSpans, cards: placed, buses: placedBuses, links: lines },
    portsOf: (cardId, side) => exitStubs[side].flatMap((stub) => (stub.cardId === cardId ? [trackX(stub.track)] : [])),
    sideEnds: new Map([...exitStubs.top, ...exitStubs.bottom].map((stub) => [trackX(stub.track), [right, yOf(stub)]])),
  };
}

function withOneLine(link: Link): Link {
  const text = singleLine(link.label.join(', ') || (link.detourLabel ?? ''));
  return { ...link, label: text === '' ? [] : [text] };
}

/** The y of each stub of a card: level with its row, or else with the title, and spaced to leave room for labels. */
function placeStubs(stubs: readonly Stub[], { rect, rows }: PlacedCard): (readonly [Stub, number])[] {
  const dependenciesAmong = ({ rowId }: Stub): number => {
    const own = rows.find(({ row }) => row.id === rowId || row.elementId === rowId)?.rect;
    return own ? own.y + own.height / 2 : rect.y;
  };
  const sorted = stubs.toSorted((a, b) => dependenciesAmong(a) - dependenciesAmong(b));
  const ys = spreadPositions(
    sorted.map(dependenciesAmong),
    [rect.y + PORT_PITCH, rect.y + rect.height - PORT_PITCH / 2],
    [],
  );
  return sorted.map((stub, at) => [stub, ys[at] ?? 0]);
}

import { createKeyedCache } from '#core/keyedCache.ts';
import { once } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Outline } from '../cards/arrangement.ts';
import { footnoteOf } from '../cards/footnotes.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import type { Card, CardDiagram, LinkEnd, Row } from '../model/cardDiagram.ts';
import { frameTone } from '../model/looks.ts';
import type { Palette } from '../model/theme.ts';
import { FRAME, TITLE_LINE_HEIGHT, typesetTitle } from '../typeset/typesetTitle.ts';
import { describeFinding, drawBadge } from './drawBadge.ts';
import { drawCardBody, drawCardHeader, drawRect, drawRow, drawText, scaled } from './drawCard.ts';
import type { DrawingItem, Shape } from './drawing.ts';
import { drawBus, drawLink, drawSwitch, placeSwitches } from './drawLink.ts';
import { badgePoint, type Anchor, type PlacedCard, type PlacedSpan, type Scene } from './scene.ts';

export interface SceneLook {
  readonly palette: Palette;
  readonly isOutlined: boolean;
  readonly isRounded: boolean;
  readonly findings: CardDiagram['findings'];
  /** False if the page draws its own badges. Accessible labels mention findings either way. */
  readonly hasBadges: boolean;
}

interface Represents {
  readonly elementId: ElementId;
  readonly alsoIds?: readonly ElementId[];
}

const SEVERITIES: readonly BadgeSeverity[] = ['error', 'warning'];

/** The items of a diagram in the workbench style, in painting order. */
export function drawScene(
  scene: Scene,
  { palette, isOutlined, isRounded, findings, hasBadges }: SceneLook,
): DrawingItem[] {
  // The findings of an element are shown once, at the first part that represents it.
  const shown = new Set<ElementId>();
  const takeWorst = ({ elementId, alsoIds = [] }: Represents): BadgeSeverity | undefined => {
    if (alsoIds.length === 0 && !findings.has(elementId)) return undefined;
    const own = [elementId, ...alsoIds].filter((id) => !shown.has(id));
    for (const id of own) shown.add(id);
    return SEVERITIES.find((severity) => own.some((id) => findings.get(id) === severity));
  };
  const badge = (worst: BadgeSeverity | undefined): BadgeSeverity | undefined => (hasBadges ? worst : undefined);

  const frames = scene.spans.flatMap((placed): DrawingItem[] => {
    const { span, rect, parent } = placed;
    const worst = span.frame && takeWorst(span.frame);
    const common = { elementId: span.frame?.elementId ?? span.id, kind: 'group' } as const;
    const label = phrase(
      span.frame?.name,
      span.frame?.isFailed === true ? 'failed' : span.frame?.cutOff,
      span.frame?.isUnavailable === true ? 'unavailable' : '',
      within(parent),
      describeFinding(worst),
    );
    const shapes = drawFrame(placed, palette, isOutlined);
    const title = drawFrameTitle(placed, palette, badge(worst));
    return [
      {
        ...common,
        key: spanKey(span),
        label,
        frame: rect,
        shapes,
        ...parentOf(parent),
        ...(!span.frame && { isCaption: true }),
      },
      { ...common, key: `caption ${span.id}`, label: span.title, shapes: title, isCaption: true },
    ];
  });
  const cards = scene.cards.flatMap((placed) => {
    const worst = [
      takeWorst(placed.card),
      ...placed.rows.map(({ row }) => (row.isStandby ? undefined : takeWorst(row))),
    ];
    return cardItems(placed, [palette, hasBadges, ...worst], () => drawCard(placed, worst, { palette, hasBadges }));
  });
  const buses = scene.buses.map((bus): DrawingItem => {
    const { network, parent } = bus;
    const worst = takeWorst(network);
    return {
      key: cardKey(network),
      elementId: network.elementId,
      kind: 'box',
      label: phrase(network.name, ...network.subtitles, network.state, describeFinding(worst)),
      frame: bus.label,
      shapes: drawBus(bus, palette, badge(worst)),
      bus: [bus.from, bus.to],
      ...parentOf(parent),
    };
  });
  const switches = scene.buses.flatMap((bus) =>
    placeSwitches(bus).map((one): DrawingItem => {
      const { elementId, label, details, state } = one.row;
      const worst = takeWorst(one.row);
      return {
        key: rowKey(one.row),
        elementId,
        kind: 'box',
        label: phrase(label, ...details, state.word, `on ${bus.network.name}`, describeFinding(worst)),
        frame: one.rect,
        shapes: drawSwitch(one, bus, palette, badge(worst)),
        ...parentOf(bus.parent),
      };
    }),
  );
  const names = new Map(
    [...scene.cards.map(({ card }) => card), ...scene.buses.map((bus) => bus.network)].map((card) => [
      card.elementId,
      card.name,
    ]),
  );
  const nameOf = (anchor: Anchor, { cardId }: LinkEnd): string =>
    'span' in anchor ? (anchor.span.frame?.name ?? (anchor.span.title || 'All servers')) : (names.get(cardId) ?? '');
  const links = scene.links.map((placed): DrawingItem => {
    const { link, points, ends } = placed;
    const worst = takeWorst(link);
    const [from, to] = [nameOf(ends[0], link.from), nameOf(ends[1], link.to)];
    const text =
      link.heads === 'both'
        ? `between ${from} and ${to}`
        : `${from} ${link.meaning === 'dependency' ? 'depends on' : 'to'} ${to}`;
    const shapes = once(() => [
      ...drawLink(placed, { palette, isRounded }),
      ...(worst && hasBadges ? drawBadge(worst, badgePoint(placed, scene), palette) : []),
    ]);
    return {
      key: `arrow ${link.id}`,
      elementId: link.elementId,
      alsoIds: link.alsoIds,
      kind: 'arrow',
      label: phrase(...link.label, text, link.isInterrupted ? 'interrupted' : '', describeFinding(worst)),
      get shapes() {
        return shapes();
      },
      connector: { fromKey: keyOf(ends[0]), toKey: keyOf(ends[1]), points, heads: link.heads },
    };
  });
  return [...frames, ...cards, ...buses, ...switches, ...links];
}

const cardItems = createKeyedCache<PlacedCard, readonly DrawingItem[]>();

/** Draws a card and its rows. `findings` lists the worst finding of the card, then of each row. */
function drawCard(
  placed: PlacedCard,
  [worst, ...findings]: readonly (BadgeSeverity | undefined)[],
  { palette, hasBadges }: Pick<SceneLook, 'palette' | 'hasBadges'>,
): DrawingItem[] {
  const { card, rect, parent } = placed;
  const common = { elementId: card.elementId, alsoIds: card.alsoIds, kind: kindOf(card) };
  const footnote = footnoteOf(card.title);
  const bare = card.title.slice(0, card.title.length - footnote.length);
  const title = bare.toLowerCase() === card.name.toLowerCase() ? '' : bare;
  const label = phrase(
    card.name,
    title,
    ...(card.role === 'box' ? card.subtitles : []),
    card.state,
    within(parent),
    describeFinding(worst),
    footnote && 'has a note',
  );
  const header = drawCardHeader(placed, palette, hasBadges ? worst : undefined);
  const rows = placed.rows.map((one, at): DrawingItem => {
    const { elementId, alsoIds, details, state, isStandby } = one.row;
    // Computed lazily, because most rows of a large diagram are out of view.
    const shapes = once(() => drawRow(one, placed, palette, hasBadges ? findings[at] : undefined));
    return {
      key: rowKey(one.row),
      elementId,
      alsoIds,
      kind: 'box',
      label: phrase(one.row.label, ...details, state.word, `in ${card.name}`, describeFinding(findings[at])),
      frame: one.rect,
      get shapes() {
        return shapes();
      },
      parentKey: cardKey(card),
      ...(isStandby && { isStandby }),
    };
  });
  return [
    { ...common, key: cardKey(card), label, frame: rect, shapes: drawCardBody(placed, palette), ...parentOf(parent) },
    { ...common, key: `caption ${card.elementId}`, label: card.title, shapes: header, isCaption: true },
    ...rows,
  ];
}

function kindOf({ role, isGroup }: Card): 'group' | 'box' {
  return role === 'server' || role === 'storage' || isGroup === true ? 'group' : 'box';
}

function cardKey(card: Card): string {
  return `${kindOf(card)} ${card.elementId}`;
}

function rowKey({ id, isGroup }: Row): string {
  return `${isGroup ? 'group' : 'box'} ${id}`;
}

function spanKey(span: Outline): string {
  return `group ${span.id}`;
}

function keyOf(anchor: Anchor): string {
  if ('span' in anchor) return spanKey(anchor.span);
  return 'card' in anchor ? cardKey(anchor.card) : rowKey(anchor.row);
}

function parentOf(span: Outline | undefined): Pick<DrawingItem, 'parentKey'> {
  return span ? { parentKey: spanKey(span) } : {};
}

function within(span: Outline | undefined): string {
  return span?.frame ? `in ${span.frame.name}` : '';
}

function phrase(...words: readonly (string | undefined)[]): string {
  return words.filter((word) => word !== undefined && word !== '').join(', ');
}

/** A rounded frame: dashed around a location, solid around anything else. */
function drawFrame({ span: { frame }, rect }: PlacedSpan, palette: Palette, isOutlined: boolean): Shape[] {
  const tone = frameTone(frame, palette);
  const isSite = frame?.role === 'site';
  return [
    drawRect(rect, {
      rx: 10,
      fill: isOutlined || (isSite && !frame.isFailed) ? palette.paper : tone.fill,
      stroke: isSite && !frame.isFailed ? palette.active.line : tone.line,
      strokeWidth: 1.2,
      ...(isSite && { strokeDasharray: '7 4' }),
    }),
  ];
}

function drawFrameTitle({ span, rect }: PlacedSpan, palette: Palette, worst: BadgeSeverity | undefined): Shape[] {
  const ink =
    frameTone(span.frame, palette) === palette.bad || span.frame?.cutOff !== undefined ? palette.bad.ink : palette.ink;
  const { lines, width } = typesetTitle(span);
  // In a failure figure, the title gets longer and the frame does not.
  const scale = Math.min(1, (rect.width - 2 * FRAME.padding) / width);
  return [
    ...lines.map((line, at) =>
      scaled(drawText(line, [rect.x + FRAME.padding, rect.y + 20 + at * TITLE_LINE_HEIGHT], 'title', ink), scale),
    ),
    ...(worst === undefined ? [] : drawBadge(worst, [rect.x + rect.width - 4, rect.y + 2], palette)),
  ];
}

import { once } from '#core/lazy.ts';
import type { Outline } from '../cards/arrangement.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import type { CardDiagram, LinkEnd } from '../model/cardDiagram.ts';
import { frameTone } from '../model/looks.ts';
import type { Palette } from '../model/theme.ts';
import { FRAME, TITLE_LINE_HEIGHT, typesetTitle } from '../typeset/typesetTitle.ts';
import {
  cardKey,
  cardSubject,
  createFindingTaker,
  frameSubject,
  linkSubject,
  rowKey,
  rowSubject,
  spanKey,
} from './cardSubjects.ts';
import { drawBadge } from './drawBadge.ts';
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

/** The items of a diagram in the workbench style, in painting order. */
export function drawScene(
  scene: Scene,
  { palette, isOutlined, isRounded, findings, hasBadges }: SceneLook,
): DrawingItem[] {
  const takeWorst = createFindingTaker(findings);
  const badge = (worst: BadgeSeverity | undefined): BadgeSeverity | undefined => (hasBadges ? worst : undefined);

  const frames = scene.spans.flatMap((placed): DrawingItem[] => {
    const { span, rect, parent } = placed;
    const worst = span.frame && takeWorst(span.frame);
    const subject = frameSubject(span, { parent, worst });
    const title = drawFrameTitle(placed, palette, badge(worst));
    return [
      { ...subject, frame: rect, shapes: drawFrame(placed, palette, isOutlined), ...parentOf(parent) },
      { ...subject, key: `caption ${span.id}`, label: span.title, shapes: title, isCaption: true },
    ];
  });
  const cards = scene.cards.flatMap((placed) => {
    const worst = [
      takeWorst(placed.card),
      ...placed.rows.map(({ row }) => (row.isStandby ? undefined : takeWorst(row))),
    ];
    return drawCard(placed, worst, { palette, hasBadges });
  });
  const buses = scene.buses.map((bus): DrawingItem => {
    const { network, parent } = bus;
    const worst = takeWorst(network);
    return {
      ...cardSubject(network, { worst }),
      frame: bus.label,
      shapes: drawBus(bus, palette, badge(worst)),
      bus: [bus.from, bus.to],
      ...parentOf(parent),
    };
  });
  const switches = scene.buses.flatMap((bus) =>
    placeSwitches(bus).map((one): DrawingItem => {
      const worst = takeWorst(one.row);
      return {
        ...rowSubject(one.row, bus.network, worst),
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
    const shapes = once(() => [
      ...drawLink(placed, { palette, isRounded }),
      ...(worst && hasBadges ? drawBadge(worst, badgePoint(placed, scene), palette) : []),
    ]);
    return {
      ...linkSubject(link, [nameOf(ends[0], link.from), nameOf(ends[1], link.to)], worst),
      get shapes() {
        return shapes();
      },
      connector: { fromKey: keyOf(ends[0]), toKey: keyOf(ends[1]), points, heads: link.heads },
    };
  });
  return [...frames, ...cards, ...buses, ...switches, ...links];
}

/** Draws a card and its rows. `findings` lists the worst finding of the card, then of each row. */
function drawCard(
  placed: PlacedCard,
  [worst, ...findings]: readonly (BadgeSeverity | undefined)[],
  { palette, hasBadges }: Pick<SceneLook, 'palette' | 'hasBadges'>,
): DrawingItem[] {
  const { card, rect, parent } = placed;
  const subject = cardSubject(card, { parent, worst });
  const header = drawCardHeader(placed, palette, hasBadges ? worst : undefined);
  const rows = placed.rows.map((one, at): DrawingItem => {
    // Computed lazily, because most rows of a large diagram are out of view.
    const shapes = once(() => drawRow(one, placed, palette, hasBadges ? findings[at] : undefined));
    return {
      ...rowSubject(one.row, card, findings[at]),
      frame: one.rect,
      get shapes() {
        return shapes();
      },
      parentKey: cardKey(card),
    };
  });
  return [
    { ...subject, frame: rect, shapes: drawCardBody(placed, palette), ...parentOf(parent) },
    { ...subject, key: `caption ${card.elementId}`, label: card.title, shapes: header, isCaption: true },
    ...rows,
  ];
}

function keyOf(anchor: Anchor): string {
  if ('span' in anchor) return spanKey(anchor.span);
  return 'card' in anchor ? cardKey(anchor.card) : rowKey(anchor.row);
}

function parentOf(span: Outline | undefined): Pick<DrawingItem, 'parentKey'> {
  return span ? { parentKey: spanKey(span) } : {};
}

/** A rounded frame: dashed around a location, solid around anything else. */
function drawFrame({ span: { frame }, rect }: PlacedSpan, palette: Palette, isOutlined: boolean): Shape[] {
  const tone = frameTone(frame, palette);
  const isSite = frame?.role === 'site';
  const isBare = isSite && !frame.isFailed && frame.tint === undefined;
  return [
    drawRect(rect, {
      rx: 10,
      fill: isOutlined || isBare ? palette.paper : tone.fill,
      stroke: isBare ? palette.active.line : tone.line,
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

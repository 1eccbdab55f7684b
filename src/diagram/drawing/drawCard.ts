import { roundCoordinate } from '../layout/geometry.ts';
import type { Point, Rect } from '../layout/layout.ts';
import { grow } from '../layout/rects.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import type { Card } from '../model/cardDiagram.ts';
import { cardTone, isDown, seriesColor, tintedRowTone } from '../model/looks.ts';
import type { Font } from '#formats/measureText.ts';
import type { Palette, Tone } from '../model/theme.ts';
import { CARD, FONTS, isBox, pillWidth, type TextLine } from '../typeset/typesetCard.ts';
import type { PlacedRow } from '../typeset/typesetPeers.ts';
import { drawBadge } from './drawBadge.ts';
import { drawIcon } from './drawIcon.ts';
import type { Paint, Shape } from './drawing.ts';
import type { PlacedCard } from './scene.ts';

const RADIUS = 6;

export function drawRect({ x, y, width, height }: Rect, paint: Paint & { readonly rx?: number }): Shape {
  return {
    tag: 'rect',
    x: roundCoordinate(x),
    y: roundCoordinate(y),
    width: roundCoordinate(width),
    height: roundCoordinate(height),
    ...paint,
  };
}

export function drawText(text: string, [x, y]: Point, font: keyof typeof FONTS, fill: string): Shape & { tag: 'text' } {
  const { size, weight }: Font = FONTS[font];
  return {
    tag: 'text',
    x: roundCoordinate(x),
    y: roundCoordinate(y),
    text,
    fontSize: size,
    ...(weight && { fontWeight: weight }),
    fill,
  };
}

/** The outline of a card and the background of its header. */
export function drawCardBody({ card, rect, headerHeight }: PlacedCard, palette: Palette): Shape[] {
  const { fill: header, line } = cardTone(card, palette);
  const hasRows = headerHeight < rect.height;
  const body = drawRect(rect, {
    rx: card.role === 'empty frame' ? 10 : RADIUS,
    fill: hasRows ? palette.card.fill : header,
    stroke: line,
    strokeWidth: card.color === undefined ? 1.2 : 1.8,
    ...(isDown(card) && { strokeDasharray: '5 3' }),
  });
  if (!hasRows) return [body];
  const inner = { x: rect.x + 0.6, y: rect.y + 0.6, width: rect.width - 1.2, height: headerHeight - 0.6 };
  return [
    body,
    drawRect(inner, { rx: RADIUS - 0.6, fill: header }),
    drawRect({ ...inner, y: inner.y + RADIUS, height: inner.height - RADIUS }, { fill: header }),
  ];
}

/** The icon, the title and the state of a card. */
export function drawCardHeader(
  { card, rect, lines }: PlacedCard,
  palette: Palette,
  worst: BadgeSeverity | undefined,
): Shape[] {
  const ink = card.color === undefined ? palette.softInk : seriesColor(palette, card.color);
  const icon = card.symbol ?? card.icon;
  return [
    ...(isBox(card)
      ? drawIcon(icon, [rect.x + 17, rect.y + 18], 18, ink)
      : drawIcon(icon, [rect.x + 16, rect.y + 15], 14, ink)),
    ...drawLines(lines, rect, palette.ink, palette),
    ...(card.state === undefined || isBox(card) || card.isNarrow ? [] : drawPill(card.state, rect, palette)),
    ...(worst === undefined ? [] : drawBadge(worst, [rect.x + rect.width - 3, rect.y + 1], palette)),
  ];
}

function drawPill(state: NonNullable<Card['state']>, card: Rect, palette: Palette): Shape[] {
  const tones: Readonly<Record<typeof state, Tone>> = {
    active: palette.good,
    passive: { ...palette.card, ink: palette.softInk },
    failed: { ...palette.bad, fill: palette.paper },
    fenced: { ...palette.bad, fill: palette.paper },
    unavailable: { ...palette.bad, fill: palette.paper },
    'cut off': { ...palette.bad, fill: palette.paper },
  };
  const { fill, line, ink } = tones[state];
  const width = pillWidth(state);
  const x = card.x + card.width - CARD.padding - width;
  return [
    drawRect({ x, y: card.y + 7, width, height: 16 }, { rx: 8, fill, stroke: line, strokeWidth: 1 }),
    { ...drawText(state, [x + width / 2, card.y + 18.6], 'state', ink), textAnchor: 'middle' },
  ];
}

/** A row: its icon, or the badge of a finding in its place, its label and details, and its state as a word. */
export function drawRow(
  { row, rect, lines }: PlacedRow,
  card: PlacedCard,
  palette: Palette,
  worst?: BadgeSeverity,
): Shape[] {
  const tone = tintedRowTone(row, palette);
  const isFact = row.section === 'fact';
  const isLast = rect.y + rect.height >= card.rect.y + card.rect.height;
  const inner = { x: rect.x + 0.6, y: rect.y, width: rect.width - 1.2, height: rect.height - (isLast ? 0.6 : 0) };
  const baseline = rect.y + (lines[0]?.y ?? 16);
  const center: Point = [rect.x + 16, baseline - 4];
  const header = cardTone(card.card, palette).fill;
  const iconColor = row.color === undefined ? tone.line : seriesColor(palette, row.color);
  const state = drawText(row.state.word, [rect.x + rect.width - CARD.padding, baseline], 'state', tone.ink);
  const background = (): Shape[] => {
    const { fill, outline: stroke } = tone;
    if (stroke !== undefined) return [drawRect(grow(rect, -2.5, -1), { rx: 3, fill, stroke, strokeWidth: 1.6 })];
    if (isFact) return [drawRect({ ...inner, x: rect.x + 2, width: rect.width - 4 }, { fill: header })];
    return [
      drawRect(inner, { fill, ...(isLast && { rx: RADIUS - 0.6 }) }),
      ...(isLast ? [drawRect({ ...inner, height: inner.height - RADIUS }, { fill })] : []),
      drawRect({ ...inner, height: 0.7 }, { fill: palette.group.line }),
    ];
  };
  return [
    ...background(),
    ...(worst === undefined
      ? drawIcon(row.symbol ?? row.icon, center, isFact ? 11 : 14, iconColor)
      : drawBadge(worst, center, palette)),
    ...drawLines(lines, rect, row.isStandby ? palette.softInk : palette.ink, palette),
    ...(row.state.tone === 'plain' || row.isNarrow
      ? []
      : [{ ...scaled(state, lines[0]?.scale), textAnchor: 'end' } as const]),
  ];
}

function drawLines(lines: readonly TextLine[], { x, y }: Rect, ink: string, palette: Palette): Shape[] {
  return lines.map(({ text, font, ...line }, at) => {
    const fill = font === 'state' ? palette.bad.ink : font === 'detail' && at > 0 ? palette.softInk : ink;
    return scaled(drawText(text, [x + line.x, y + line.y], font, fill), line.scale);
  });
}

export function scaled(text: Shape & { tag: 'text' }, scale = 1): typeof text {
  return { ...text, fontSize: roundCoordinate(text.fontSize * scale) };
}

import type { Card, Frame, Link, Row } from './cardDiagram.ts';
import type { SeriesColor } from './cardParts.ts';
import { rowTone, type Palette, type Tone } from './theme.ts';
import { tintTone } from './tintTone.ts';

/** How a line of the workbench style is drawn. */
export interface LineLook {
  readonly stroke: string;
  readonly width: number;
  readonly pattern: 'solid' | 'dashed' | 'dotted';
}

export const DASHES = { solid: undefined, dashed: '5 4', dotted: '2 4' } as const;

const WIDTHS: Readonly<Record<Link['meaning'], number>> = {
  replication: 2.2,
  path: 1.8,
  use: 1.4,
  vote: 1.4,
  network: 1.2,
  dependency: 1.8,
  member: 1.2,
  plain: 1,
};

/** The color of a network or fabric. */
export function seriesColor(palette: Palette, color: SeriesColor): string {
  const { series } = palette;
  return typeof color === 'string' ? tintTone(color, palette, 0).line : (series[color % series.length] ?? series[0]);
}

/** An interrupted link is dotted, and a broken dependency is also red and bold. A quorum vote and the line to a member of a tier are dashed. */
export function lineLook(
  link: Pick<Link, 'meaning' | 'color' | 'tint' | 'line' | 'isInterrupted'>,
  palette: Palette,
): LineLook {
  const { meaning, color, tint, line = 'solid', isInterrupted } = link;
  const width = WIDTHS[meaning];
  const strokeOr = (usual: string, own = tint ?? color): string =>
    own === undefined ? usual : seriesColor(palette, own);
  if (meaning === 'plain') {
    const stroke = tint === undefined ? palette.ink : seriesColor(palette, tint);
    if (isInterrupted) return { stroke, width, pattern: 'dotted' };
    return line === 'bold' ? { stroke, width: 2.6, pattern: 'solid' } : { stroke, width, pattern: line };
  }
  const pattern = isInterrupted ? 'dotted' : meaning === 'vote' || meaning === 'member' ? 'dashed' : 'solid';
  if (meaning === 'dependency' || meaning === 'member') {
    return isInterrupted
      ? { stroke: palette.bad.line, width: width + 1, pattern }
      : { stroke: strokeOr(palette.dependency), width, pattern };
  }
  const usual = meaning === 'replication' ? palette.replication : meaning === 'path' ? palette.path : palette.use;
  return { stroke: strokeOr(usual), width, pattern };
}

/** The colors of a frame. Without a frame, those of the outline around cards with a common edge. */
export function frameTone(frame: Frame | undefined, palette: Palette): Tone {
  if (frame?.isFailed === true || frame?.isUnavailable === true) return palette.bad;
  if (frame?.tint !== undefined) return plainFrameTone(frame.tint, palette);
  if (frame?.role === 'tier') return { ...palette.group, line: palette.dependency };
  return frame?.role === 'plain' ? plainFrameTone(undefined, palette) : palette.group;
}

function plainFrameTone(tint: string | undefined, palette: Palette): Tone {
  return tint === undefined
    ? { ...palette.group, line: palette.active.line, fill: palette.paper }
    : tintTone(tint, palette, 0.1);
}

export function isDown({ state }: Card): boolean {
  return state === 'failed' || state === 'fenced';
}

/** The colors of a card's outline and header. */
export function cardTone(card: Card, palette: Palette): Tone {
  if (isDown(card) || card.state === 'unavailable') return palette.bad;
  if (card.role === 'empty frame') return plainFrameTone(card.tint, palette);
  if (card.tint !== undefined) return tintTone(card.tint, palette, 0.5);
  if (card.icon === 'tier') return { ...palette.group, line: palette.dependency };
  return card.color === undefined ? palette.active : { ...palette.active, line: seriesColor(palette, card.color) };
}

/** The colors of a row. The author's color fills it only if it has no state to show, and is otherwise its outline. */
export function tintedRowTone({ state, tint }: Row, palette: Palette): Tone & { readonly outline?: string } {
  const tone = rowTone(state.tone, palette);
  if (tint === undefined) return tone;
  const { fill, line } = tintTone(tint, palette, 0.25);
  return { ...tone, ...(state.tone === 'plain' && { fill }), outline: line };
}

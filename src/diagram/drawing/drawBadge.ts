import { roundCoordinate } from '../layout/geometry.ts';
import type { Point } from '../layout/layout.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import type { Palette } from '../model/theme.ts';
import type { Shape } from './drawing.ts';

/** The accessible text of a badge. */
export function describeFinding(worst: BadgeSeverity | undefined): string {
  return worst === undefined ? '' : `has ${{ error: 'an error', warning: 'a warning' }[worst]}`;
}

/** A small sign for the worst finding: a red octagon or a yellow triangle, so that color is not the only cue. */
export function drawBadge(worst: BadgeSeverity, centre: Point, palette: Palette): Shape[] {
  const tone = { error: palette.bad, warning: palette.caution }[worst];
  const [cx, cy] = [roundCoordinate(centre[0]), roundCoordinate(centre[1])];
  const paint = { fill: palette.paper, stroke: tone.line, strokeWidth: 1.6, strokeLinejoin: 'round' } as const;
  return [
    { tag: 'polygon', points: worst === 'error' ? octagon(cx, cy, 7.6) : triangle(cx, cy, 10), ...paint },
    {
      tag: 'text',
      x: cx,
      y: roundCoordinate(cy + (worst === 'warning' ? 3.6 : 4)),
      text: '!',
      fontSize: 11,
      fontWeight: 'bold',
      textAnchor: 'middle',
      fill: tone.ink,
    },
  ];
}

function octagon(cx: number, cy: number, radius: number): string {
  return Array.from({ length: 8 }, (_, at) => {
    const angle = (Math.PI / 8) * (2 * at + 1);
    return `${roundCoordinate(cx + radius * Math.cos(angle))},${roundCoordinate(cy + radius * Math.sin(angle))}`;
  }).join(' ');
}

function triangle(cx: number, cy: number, radius: number): string {
  const half = radius * Math.sin(Math.PI / 3);
  return `${cx},${roundCoordinate(cy - radius)} ${roundCoordinate(cx + half)},${roundCoordinate(cy + radius / 2)} ${roundCoordinate(cx - half)},${roundCoordinate(cy + radius / 2)}`;
}

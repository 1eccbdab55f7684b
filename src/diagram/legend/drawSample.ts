import { drawBadge } from '../drawing/drawBadge.ts';
import type { Shape } from '../drawing/drawing.ts';
import { polygonPoints } from '../layout/geometry.ts';
import { docsLineOf, FAILURE_TONE } from '../model/docsLook.ts';
import { DASHES, lineLook } from '../model/looks.ts';
import type { DrawingStyle, Palette, Tone } from '../model/theme.ts';
import type { LegendEntry } from './legendOf.ts';

/** Width and height of a sample in points. */
export const SAMPLE = { width: 22, height: 12 } as const;

interface Look {
  readonly style: DrawingStyle;
  readonly palette: Palette;
}

interface Place {
  readonly x: number;
  /** The vertical center of the row. */
  readonly y: number;
}

/** The sample of a legend entry, with the same colors and lines as the diagram. */
export function drawSample({ sample }: LegendEntry, { x, y }: Place, { style, palette }: Look): Shape[] {
  const top = y - SAMPLE.height / 2;
  const patch = (tone: Tone, dashes?: string): Shape[] => [
    {
      tag: 'rect',
      x,
      y: top,
      width: SAMPLE.width,
      height: SAMPLE.height,
      ...(style === 'docs' ? {} : { rx: 3 }),
      fill: tone.fill,
      stroke: tone.line,
      strokeWidth: 1.2,
      ...(dashes === undefined ? {} : { strokeDasharray: dashes }),
    },
  ];
  const line = (stroke: string, strokeWidth: number, dashes?: string): Shape[] => [
    {
      tag: 'path',
      d: `M${x},${y}H${x + SAMPLE.width}`,
      fill: 'none',
      stroke,
      strokeWidth,
      ...(dashes === undefined ? {} : { strokeDasharray: dashes }),
    },
  ];
  switch (sample) {
    case 'active':
      return patch(palette.active);
    case 'read-write':
      return patch(palette.good);
    case 'read-only':
      return patch(palette.caution);
    case 'standby':
      return patch({ ...palette.card, fill: palette.standby });
    case 'none':
      return patch(palette.bad);
    case 'failed':
      return style === 'docs'
        ? patch({ ...FAILURE_TONE, line: palette.failure ?? palette.ink }, '2 3')
        : patch(palette.bad, '5 3');
    case 'replication':
      return line(palette.replication, 2.2);
    case 'use':
      return line(palette.use, 1.4);
    case 'dependency':
    case 'member':
    case 'plain':
      return drawRelation({ meaning: sample, isInterrupted: false }, { x, y }, { style, palette });
    case 'broken':
      return drawRelation({ meaning: 'dependency', isInterrupted: true }, { x, y }, { style, palette });
    case 'path':
      return line(palette.path, 1.4);
    case 'network':
      return line(palette.series[0], 3);
    case 'vote':
      return line(palette.use, 1.4, '5 4');
    case 'interrupted':
      return line(palette.use, 1.4, '2 4');
    case 'error':
    case 'warning':
      return drawBadge(sample, [x + SAMPLE.width / 2, y], palette);
  }
}

/** A relation with its ends, which tell a dependency from a plain arrow without color. */
function drawRelation(
  link: { readonly meaning: 'dependency' | 'member' | 'plain'; readonly isInterrupted: boolean },
  { x, y }: Place,
  { style, palette }: Look,
): Shape[] {
  const { meaning, isInterrupted } = link;
  const { stroke: color, width, pattern } = lineLook(link, palette);
  const dashes = DASHES[pattern];
  const { headFill, ...paint } =
    style === 'docs'
      ? docsLineOf({ meaning, isCut: isInterrupted }, palette)
      : { stroke: color, strokeWidth: width, headFill: color, ...(dashes && { strokeDasharray: dashes }) };
  const [base, tip] = [x + SAMPLE.width - (meaning === 'member' ? 0 : 6), x + SAMPLE.width];
  const points = polygonPoints([
    [base, y - 3],
    [tip, y],
    [base, y + 3],
  ]);
  const dot: Shape = { tag: 'ellipse', cx: x + 3, cy: y, rx: 3, ry: 3, fill: color };
  return [
    { tag: 'path', d: `M${x},${y}H${base}`, fill: 'none', ...paint },
    ...(meaning === 'member' ? [] : [{ tag: 'polygon', points, fill: headFill, stroke: paint.stroke } as const]),
    ...(meaning === 'dependency' && style === 'workbench' ? [dot] : []),
  ];
}

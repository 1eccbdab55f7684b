import { drawBadge } from '../drawing/drawBadge.ts';
import type { Shape } from '../drawing/drawing.ts';
import { polygonPoints } from '../layout/geometry.ts';
import { colorOf } from '../drawing/readGraphviz.ts';
import { DASHES, lineLook } from '../model/looks.ts';
import type { DrawingTheme, Palette, Tone } from '../model/theme.ts';
import type { LegendEntry } from './legendOf.ts';

/** Width and height of a sample in points. */
export const SAMPLE = { width: 22, height: 12 } as const;

const HEAD_LENGTH = 6;

interface Look {
  readonly theme: DrawingTheme;
  readonly palette: Palette;
}

interface Place {
  readonly x: number;
  /** The vertical center of the row. */
  readonly y: number;
}

/** The sample of a legend entry, with the same colors and lines as the diagram. */
export function drawSample({ sample, pens }: LegendEntry, { x, y }: Place, { theme, palette }: Look): Shape[] {
  const top = y - SAMPLE.height / 2;
  const patch = (tone: Omit<Tone, 'ink'>, dashes?: string): Shape[] => [
    {
      tag: 'rect',
      x,
      y: top,
      width: SAMPLE.width,
      height: SAMPLE.height,
      rx: 3,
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
  if (pens) {
    const { line: color, fill, pattern = sample === 'member' ? 'dotted' : 'solid', width = 1 } = pens[theme];
    const stroke = colorOf(color);
    if (fill !== undefined) return patch({ line: stroke, fill: colorOf(fill) }, DASHES[pattern]);
    const hasHead = sample === 'dependency' || sample === 'plain';
    const head = hasHead ? [drawHead({ x, y }, stroke, sample === 'plain' ? stroke : palette.paper)] : [];
    return [...line(stroke, width, DASHES[pattern]), ...head];
  }
  switch (sample) {
    case 'active':
      return patch(palette.active);
    case 'read-write':
      return patch(palette.good);
    case 'read-only':
    case 'outdated':
      return patch(palette.caution);
    case 'standby':
      return patch({ ...palette.card, fill: palette.standby });
    case 'none':
    case 'unavailable':
      return patch(palette.bad);
    case 'failed':
      return patch(palette.bad, '5 3');
    case 'replication':
      return line(palette.replication, 2.2);
    case 'use':
      return line(palette.use, 1.4);
    case 'dependency':
    case 'member':
    case 'plain':
      return drawRelation({ meaning: sample, isInterrupted: false }, { x, y }, palette);
    case 'broken':
      return drawRelation({ meaning: 'dependency', isInterrupted: true }, { x, y }, palette);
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
  palette: Palette,
): Shape[] {
  const { stroke, width: strokeWidth, pattern } = lineLook(link, palette);
  const [dashes, base] = [DASHES[pattern], x + SAMPLE.width - (link.meaning === 'member' ? 0 : HEAD_LENGTH)];
  const dot: Shape = { tag: 'ellipse', cx: x + 3, cy: y, rx: 3, ry: 3, fill: stroke };
  return [
    {
      tag: 'path',
      d: `M${x},${y}H${base}`,
      fill: 'none',
      stroke,
      strokeWidth,
      ...(dashes && { strokeDasharray: dashes }),
    },
    ...(link.meaning === 'member' ? [] : [drawHead({ x, y }, stroke, stroke)]),
    ...(link.meaning === 'dependency' ? [dot] : []),
  ];
}

function drawHead({ x, y }: Place, stroke: string, fill: string): Shape {
  const [base, tip] = [x + SAMPLE.width - HEAD_LENGTH, x + SAMPLE.width];
  const points = polygonPoints([
    [base, y - 3],
    [tip, y],
    [base, y + 3],
  ]);
  return { tag: 'polygon', points, fill, stroke };
}

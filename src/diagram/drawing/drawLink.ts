import { curvePath, polygonPoints, roundCoordinate } from '../layout/geometry.ts';
import type { Point } from '../layout/layout.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import { DASHES, lineLook, seriesColor } from '../model/looks.ts';
import type { Palette } from '../model/theme.ts';
import { BUS_SWITCH, busLabel, switchLabel, switchWidth } from '../typeset/lineLabels.ts';
import { widthOf } from '../typeset/typesetCard.ts';
import type { PlacedRow } from '../typeset/typesetPeers.ts';
import { drawBadge } from './drawBadge.ts';
import { drawRect, drawText } from './drawCard.ts';
import { drawIcon } from './drawIcon.ts';
import type { Shape } from './drawing.ts';
import type { PlacedBus, PlacedLink } from './scene.ts';
import { shapeLine, toCurve } from './shapeLine.ts';

const HEAD = { length: 8, halfWidth: 3.84 };
const CORNER = 7;

interface LinkLook {
  readonly palette: Palette;
  readonly isRounded: boolean;
}

/** A line with its arrowheads and label. A dependency starts with a dot, so that it differs from other arrows without color too. */
export function drawLink({ link, points, label }: PlacedLink, { palette, isRounded }: LinkLook): Shape[] {
  const { stroke, width, pattern } = lineLook(link, palette);
  const { curve, heads } = shapeLine(points, { heads: link.heads, head: HEAD, radius: isRounded ? CORNER : 0 });
  const dashes = DASHES[pattern];
  const [cx, cy] = (points.at(link.meaning === 'dependency' ? 0 : -1) ?? [0, 0]).map(roundCoordinate);
  const junction: Shape = { tag: 'ellipse', cx: cx ?? 0, cy: cy ?? 0, rx: 3.2, ry: 3.2, fill: stroke };
  return [
    {
      tag: 'path',
      d: curvePath(curve),
      fill: 'none',
      stroke,
      strokeWidth: width,
      ...(dashes !== undefined && { strokeDasharray: dashes }),
    },
    ...heads.map((head): Shape => ({ tag: 'polygon', points: polygonPoints(head), fill: stroke })),
    ...(link.meaning === 'network' || link.meaning === 'dependency' ? [junction] : []),
    ...label.map((at, line) => drawText(link.label[line] ?? '', at, 'detail', palette.ink)),
  ];
}

/** A network as a thick line with its name and subnet. */
export function drawBus(
  { network, from, to, label }: PlacedBus,
  palette: Palette,
  worst: BadgeSeverity | undefined,
): Shape[] {
  const color = seriesColor(palette, network.color ?? 0);
  const isFailed = network.state === 'failed';
  const text = busLabel(network);
  const isInline = label.y + label.height > from[1];
  const [x, baseline] = [label.x + (isInline ? 10 : 0), label.y + label.height / 2 + 4];
  return [
    ...(isInline
      ? [drawRect(label, { rx: label.height / 2, fill: palette.paper, stroke: color, strokeWidth: 1.2 })]
      : []),
    {
      tag: 'path',
      d: curvePath(toCurve([from, to], 0)),
      fill: 'none',
      stroke: color,
      strokeWidth: 3,
      ...(isFailed ? { strokeDasharray: '2 4' } : { strokeLinecap: 'round' }),
    },
    drawText(text, [x, baseline], 'detail', palette.ink),
    ...(isFailed ? [drawText('failed', [x + widthOf(text, 'detail') + 6, baseline], 'state', palette.bad.ink)] : []),
    ...(worst === undefined
      ? []
      : drawBadge(worst, [label.x + label.width - (isInline ? 0 : 9), label.y + (isInline ? 0 : 7)], palette)),
  ];
}

/** The switches of a network, in a row after its name. */
export function placeSwitches({ network, label }: PlacedBus): PlacedRow[] {
  let right = label.x + label.width;
  return network.rows.map((row) => {
    const rect = { ...label, x: right + BUS_SWITCH.gap, width: switchWidth(row) };
    right = rect.x + rect.width;
    return { row, rect, lines: [] };
  });
}

/** A switch as a small box on the line of its network. */
export function drawSwitch(
  { row, rect }: PlacedRow,
  { network }: PlacedBus,
  palette: Palette,
  worst: BadgeSeverity | undefined,
): Shape[] {
  const isFailed = row.state.tone === 'bad';
  const stroke = isFailed ? palette.bad.line : seriesColor(palette, row.tint ?? network.color ?? 0);
  const center: Point = [rect.x + 11, rect.y + rect.height / 2];
  return [
    drawRect(rect, { rx: 3, fill: isFailed ? palette.bad.fill : palette.card.fill, stroke, strokeWidth: 1.2 }),
    ...(worst === undefined ? drawIcon(row.symbol ?? row.icon, center, 11, stroke) : drawBadge(worst, center, palette)),
    drawText(switchLabel(row), [rect.x + BUS_SWITCH.textLeft, center[1] + 4], 'detail', palette.ink),
  ];
}

import { CARD } from '../layout/cardSize.ts';
import { curvePath, pointOnCurve, polygonPoints, short } from '../layout/geometry.ts';
import type { LayoutArrow, Point } from '../layout/layout.ts';
import { fitText } from '../layout/measureText.ts';
import type { DrawnArrow } from '../model/diagram.ts';
import { isReversedInLayout } from '../model/isReversedInLayout.ts';
import type { Palette } from '../model/theme.ts';
import { headAt, shortenCurve } from './arrowHead.ts';
import { drawBadge } from './drawBadge.ts';
import type { Shape } from './drawing.ts';
import type { RenderContext } from './renderer.ts';

const HEAD = 9;
const WIDEST_LABEL = CARD.widest;
/** Graphviz sets labels so close that a "y" touches the line below it. */
const LABEL_LIFT = 3;
const SIGN_DROP = 11;

/** An arrow with heads of its own: the layout knows only the line, so that a change of direction moves nothing. */
export function drawLink(arrow: DrawnArrow, place: LayoutArrow, { palette, status }: RenderContext): Shape[] {
  const stroke = strokeOf(arrow, palette);
  const turned = isReversedInLayout(arrow);
  const atEnd = arrow.heads === 'both' || (arrow.heads === 'forward' && !turned);
  const atStart = arrow.heads === 'both' || (arrow.heads === 'forward' && turned);
  const curve = shortenCurve(place.curve, { start: atStart ? HEAD - 1 : 0, end: atEnd ? HEAD - 1 : 0 });
  const heads = [
    ...(atEnd ? [headAt(place.curve, 'end', HEAD)] : []),
    ...(atStart ? [headAt(place.curve, 'start', HEAD)] : []),
  ];
  const middle = pointOnCurve(place.curve, 0.5);
  return [
    {
      tag: 'path',
      d: curvePath(curve),
      fill: 'none',
      stroke,
      strokeWidth: arrow.meaning === 'replication' ? 2.2 : 1.4,
      ...(status.failed ? { strokeDasharray: '2 4' } : arrow.meaning === 'access' ? { strokeDasharray: '5 4' } : {}),
    },
    ...heads.map((head): Shape => ({
      tag: 'polygon',
      points: polygonPoints(head),
      fill: stroke,
      stroke,
      strokeLinejoin: 'round',
    })),
    ...drawLabel(arrow.label ?? '', place.lines[0]?.at, palette),
    // The label stands above the line.
    ...(status.worst && middle ? drawBadge(status.worst, [middle[0], middle[1] + SIGN_DROP], palette) : []),
  ];
}

function strokeOf({ meaning }: DrawnArrow, palette: Palette): string {
  if (meaning === 'replication') return palette.replication;
  return meaning === 'path' ? palette.path : palette.use;
}

function drawLabel(label: string, at: Point | undefined, palette: Palette): Shape[] {
  if (label === '' || !at) return [];
  return [
    {
      tag: 'text',
      x: short(at[0]),
      y: short(at[1] - LABEL_LIFT),
      text: fitText(label, WIDEST_LABEL, CARD.detailSize),
      fontSize: CARD.detailSize,
      textAnchor: 'middle',
      fill: palette.ink,
    },
  ];
}

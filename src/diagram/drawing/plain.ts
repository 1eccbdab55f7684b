import { cleanText } from '#formats/dot/dotText.ts';
import { paddingOf } from '../graphs/docsGraph.ts';
import { curvePath, interpolatePoint, polygonPoints, roundCoordinate } from '../layout/geometry.ts';
import type { Route, Rect, Point } from '../layout/layout.ts';
import { centerOf } from '../layout/rects.ts';
import type { DiagramStatus, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { docsLineOf, docsTint, FAILURE_TONE, isJunction, showsFailure } from '../model/docsLook.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { fitText, measureText } from '#formats/measureText.ts';
import type { Palette, Tone } from '../model/theme.ts';
import { DOCS_ICON_SIZE, typesetDocsBox } from '../typeset/typesetDocsBox.ts';
import { DOCS_TEXT, typesetDocsText } from '../typeset/typesetDocsText.ts';
import { drawRect } from './drawCard.ts';
import { drawIcon } from './drawIcon.ts';
import type { Paint, Shape } from './drawing.ts';
import { shapeLine } from './shapeLine.ts';

/** The style settings and the status needed to draw a part in the docs style. */
export interface RenderContext {
  readonly palette: Palette;
  readonly status: DiagramStatus;
  readonly title: string;
  /** True if frames are drawn as outlines, without a fill. */
  readonly isOutlined: boolean;
  readonly isRounded: boolean;
}

/** The size of Graphviz's arrowheads. */
const HEAD = { length: 10, halfWidth: 3.5 };
const CORNER = 12;
const TAG_SIZE = 11;
/** The corner radius of what the author draws, which sets it apart from machines. */
const RADIUS = 6;

/** A group as Graphviz draws a cluster subgraph: a frame, filled gray if it is an active server. */
export function drawPlainGroup(group: DrawnGroup, place: Rect, context: RenderContext, isCentered: boolean): Shape[] {
  const [{ shape, tint }, { width, height }] = [group, typesetDocsText(context.title)];
  const x = place.x + (isCentered ? (place.width - width) / 2 : paddingOf(group));
  const { palette, status, title, isOutlined } = context;
  const isActive = status.role === 'active';
  const tinted = tint === undefined || status.failed === true ? palette.group : docsTint(tint, palette, 'frame');
  const own = status.isUnavailable === true ? docsTint(palette.bad.fill, palette, 'frame') : tinted;
  const tone = isOutlined ? { ...own, fill: 'none' } : isActive ? withOutline(palette.active, tint, palette) : own;
  return [
    drawRect(place, {
      ...((shape === 'frame' || shape === 'tier') && { rx: RADIUS }),
      fill: tone.fill,
      ...(shape === 'tier' && { strokeDasharray: '9 3' }),
      ...(isActive && (isOutlined || tint !== undefined) ? { strokeWidth: 2 } : {}),
      ...outline(status, palette, tone),
    }),
    ...drawLines(title, { x, y: place.y + 4, width, height }, tone.ink),
    ...drawStateTag(place, context),
  ];
}

/** A node as Graphviz draws it: an ellipse, filled if it has a DRBD role. */
export function drawPlainBox(box: DrawnBox, place: Rect, context: RenderContext): Shape[] {
  if (box.shape === 'box') return drawAuthorsBox(box, place, context);
  const { palette, status } = context;
  // In an overview, a stopped service is where a broken path ends.
  const isStopped = box.home !== undefined && box.home === box.parentId && status.access === 'none';
  const tone = isStopped || showsFailure(status) ? FAILURE_TONE : plainTone(box, status, palette);
  const [rx, ry] = [place.width / 2, place.height / 2];
  return [
    {
      tag: 'ellipse',
      cx: roundCoordinate(place.x + rx),
      cy: roundCoordinate(place.y + ry),
      rx: roundCoordinate(rx),
      ry: roundCoordinate(ry),
      fill: tone.fill,
      ...(box.tint !== undefined && { strokeWidth: 2 }),
      ...outline(status, palette, tone),
    },
    ...drawLines(box.label, place, tone.ink),
    ...drawStateTag(place, context),
  ];
}

function drawAuthorsBox(box: DrawnBox, place: Rect, { palette, status }: RenderContext): Shape[] {
  const own = box.tint === undefined ? { ...palette.card, fill: palette.paper } : docsTint(box.tint, palette);
  const tone = showsFailure(status) ? FAILURE_TONE : own;
  const { icon, lines, width, height } = typesetDocsBox(box);
  const [x, y] = [place.x + (place.width - width) / 2, place.y + (place.height - height) / 2];
  return [
    drawRect(place, { rx: RADIUS, fill: isJunction(box) ? tone.line : tone.fill, ...outline(status, palette, tone) }),
    ...(icon ? drawIcon(box.icon ?? 'none', [x + icon[0], y + icon[1]], DOCS_ICON_SIZE, tone.ink) : []),
    ...lines.map(({ text, size, at }) => drawText(text, [x + at[0], y + at[1]], size, tone.ink)),
  ];
}

/** A word at the top left of a frame or box. It takes no room in the layout. */
function drawTag(word: string, { x, y, width }: Rect, { fill, line, ink }: Tone): Shape[] {
  const text = fitText(cleanText(word), Math.max(width, 116) - 8, TAG_SIZE);
  const own = measureText(text, TAG_SIZE) + 8;
  // Titles and arrowheads are usually in the middle.
  const center = x + own / 2 - 2;
  return [
    drawRect({ x: center - own / 2, y: y - 8, width: own, height: 13 }, { rx: 3, fill, stroke: line }),
    drawText(text, [center, y + 2.5], TAG_SIZE, ink),
  ];
}

/** Marks what a failure scenario has done to a frame or box. */
function drawStateTag(place: Rect, { status, palette }: RenderContext): Shape[] {
  const { failed, fenced, cutOff, movedTo } = status;
  if (movedTo !== undefined) return drawTag(`now on ${movedTo}`, place, palette.good);
  const word = fenced === true ? 'fenced' : failed === true ? 'failed' : cutOff;
  return word === undefined ? [] : drawTag(word, place, { ...FAILURE_TONE, line: FAILURE_TONE.ink });
}

/** An edge as Graphviz draws it. A broken dependency has a cross. */
export function drawPlainArrow(
  arrow: DrawnArrow,
  { points, label }: Route,
  { palette, isRounded }: RenderContext,
): Shape[] {
  const { headFill, ...paint } = docsLineOf(arrow, palette);
  const { stroke } = paint;
  const { curve, heads } = shapeLine(points, { heads: arrow.heads, head: HEAD, radius: isRounded ? CORNER : 0 });
  return [
    { tag: 'path', d: curvePath(curve), fill: 'none', ...paint },
    ...heads.map((head): Shape => ({ tag: 'polygon', points: polygonPoints(head), fill: headFill, stroke })),
    ...(isSketchArrow(arrow) && arrow.isCut === true ? drawCross(points, stroke) : []),
    ...(label ? drawLines(arrow.label ?? '', label, palette.ink) : []),
  ];
}

function drawCross(path: readonly Point[], stroke: string): Shape[] {
  const middle = (path.length - 1) / 2;
  const [before = [0, 0], after = before]: readonly Point[] = path.slice(Math.floor(middle), Math.ceil(middle) + 1);
  const [x, y] = interpolatePoint(before, after, 0.5);
  return [1, -1].map((slope) => {
    const curve = [-5, -5, 5, 5].map((by): Point => [x + by, y + slope * by]);
    return { tag: 'path', d: curvePath(curve), fill: 'none', stroke, strokeWidth: 2.5 };
  });
}

/** A failed part has a thick dotted outline, and an unavailable one a dashed outline. Both are visible on any background and without color. */
function outline({ failed, isUnavailable }: DiagramStatus, { ink }: Palette, tone: Tone): Paint {
  if (failed === true) return { stroke: ink, strokeWidth: 2.5, strokeDasharray: '2 3' };
  return isUnavailable === true ? { stroke: ink, strokeWidth: 2, strokeDasharray: '6 4' } : { stroke: tone.line };
}

function plainTone({ tint }: DrawnBox, { fillInDocs, access }: DiagramStatus, palette: Palette): Tone {
  if (!fillInDocs) return tint === undefined ? palette.card : docsTint(tint, palette, 'frame');
  const tones = { 'read-write': palette.good, 'read-only': palette.caution, none: palette.bad };
  return withOutline(access === undefined ? palette.note : tones[access], tint, palette);
}

/** Where the fill shows a state, the author's color is only the outline. */
function withOutline(tone: Tone, tint: string | undefined, palette: Palette): Tone {
  return tint === undefined ? tone : { ...tone, line: docsTint(tint, palette).line };
}

/** Centers a text in a rectangle. */
function drawLines(text: string, area: Rect, ink: string): Shape[] {
  const [{ lines, height }, [x, y]] = [typesetDocsText(text), centerOf(area)];
  return lines.map((line, at) =>
    drawText(line, [x, y - height / 2 + 13 + at * DOCS_TEXT.leading], DOCS_TEXT.size, ink),
  );
}

function drawText(text: string, [x, y]: Point, fontSize: number, fill: string): Shape {
  return { tag: 'text', x: roundCoordinate(x), y: roundCoordinate(y), text, fontSize, textAnchor: 'middle', fill };
}

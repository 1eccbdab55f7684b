import type { Point } from './layout.ts';

/** Rounds a coordinate to two decimals. */
export function roundCoordinate(value: number): number {
  return Math.round(value * 100) / 100;
}

/** Path data of a Bézier curve in the order of Graphviz: one start, then three points for each piece. */
export function curvePath(curve: readonly Point[]): string {
  const [start, ...rest] = curve;
  if (!start) return '';
  return `M${pair(start)}C${rest.map(pair).join(' ')}`;
}

export function polygonPoints(points: readonly Point[]): string {
  return points.map(pair).join(' ');
}

function pair([x, y]: Point): string {
  return `${roundCoordinate(x)},${roundCoordinate(y)}`;
}

export function distance([ax, ay]: Point, [bx, by]: Point): number {
  return Math.hypot(ax - bx, ay - by);
}

/** The point that lies a fraction (`share`) of the way from the first point to the second. */
export function interpolatePoint([ax, ay]: Point, [bx, by]: Point, share: number): Point {
  return [ax + (bx - ax) * share, ay + (by - ay) * share];
}

/** The point at `share` of the length of a Graphviz spline, measured in segments. Undefined for an empty curve. */
export function pointOnCurve(curve: readonly Point[], share: number): Point | undefined {
  const pieces = Math.max(1, Math.floor((curve.length - 1) / 3));
  const piece = Math.min(pieces - 1, Math.floor(share * pieces));
  return pointOnPiece(curve.slice(piece * 3, piece * 3 + 4), share * pieces - piece);
}

/** De Casteljau's algorithm, for any number of control points. */
function pointOnPiece(points: readonly Point[], share: number): Point | undefined {
  if (points.length <= 1) return points[0];
  const nearer = points.slice(1).map((point, at) => interpolatePoint(points[at] ?? point, point, share));
  return pointOnPiece(nearer, share);
}

/** The numbers of an SVG attribute. */
export function numbersIn(text = ''): number[] {
  return text.match(/-?\d+(?:\.\d+)?/g)?.map(Number) ?? [];
}

/** The points of a polygon, or of a path whose commands all take pairs. */
export function pointsIn(text: string | undefined): Point[] {
  return numbersIn(text).flatMap((x, at, all): Point[] => (at % 2 === 0 ? [[x, all[at + 1] ?? 0]] : []));
}

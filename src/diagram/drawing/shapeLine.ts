import { distance, interpolatePoint } from '../layout/geometry.ts';
import type { Point } from '../layout/layout.ts';

export interface LineShape {
  /** A Bézier curve: the start, and three points for each piece. It ends inside the arrowheads. */
  readonly curve: readonly Point[];
  readonly heads: readonly (readonly Point[])[];
}

export interface LinePen {
  readonly heads: 'forward' | 'both' | 'none';
  readonly head: { readonly length: number; readonly halfWidth: number };
  /** The greatest radius of a corner. */
  readonly radius: number;
}

/** Turns the corners of a route into a curve with arrowheads. */
export function shapeLine(points: readonly Point[], { heads, head, radius }: LinePen): LineShape {
  const line = [...points];
  const tips = { none: [], forward: [points.length - 1], both: [points.length - 1, 0] }[heads];
  const polygons = tips.flatMap((at): Point[][] => {
    const [tip, before] = [points[at], points[at === 0 ? 1 : at - 1]];
    if (!before || !tip || distance(before, tip) === 0) return [];
    const share = head.length / distance(before, tip);
    const [[x, y], ratio] = [interpolatePoint(tip, before, share), head.halfWidth / head.length];
    const [dx, dy] = [(x - tip[0]) * ratio, (y - tip[1]) * ratio];
    line[at] = interpolatePoint(tip, before, Math.min(1, share * 0.8));
    return [[tip, [x - dy, y + dx], [x + dy, y - dx]]];
  });
  return { curve: toCurve(line, radius), heads: polygons };
}

/** A polyline as a Bézier curve, with corners rounded by up to `radius`. */
export function toCurve(points: readonly Point[], radius: number): Point[] {
  const curve = points.slice(0, 1);
  const lineTo = (to: Point): void => {
    const from = curve.at(-1) ?? to;
    curve.push(interpolatePoint(from, to, 1 / 3), interpolatePoint(from, to, 2 / 3), to);
  };
  points.slice(1).forEach((corner, at) => {
    const [before = corner, after] = [points[at], points[at + 2]];
    const size = after ? Math.min(radius, distance(before, corner) / 2, distance(corner, after) / 2) : 0;
    if (!after || size === 0) return lineTo(corner);
    lineTo(interpolatePoint(corner, before, size / distance(before, corner)));
    curve.push(corner, corner, interpolatePoint(corner, after, size / distance(corner, after)));
  });
  return curve;
}

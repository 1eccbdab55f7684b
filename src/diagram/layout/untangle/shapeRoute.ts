import { distance, interpolatePoint } from '../geometry.ts';
import type { LayoutArrow, Point } from '../layout.ts';
import { CLEARANCE, type RouteTask } from './findRoute.ts';
import { flatten, grow, pathHits, type Obstacle } from './obstacles.ts';

/** The size of Graphviz's arrowheads. */
const HEAD = { length: 10, halfWidth: 3.5 };

const RADII = [60, 36, 20, 10, 5];

/** Turns a route into a curve with arrowheads. A rounded corner gets the largest radius that keeps it clear of the obstacles. */
export function shapeRoute(
  route: readonly Point[],
  { heads, obstacles }: Pick<RouteTask, 'heads' | 'obstacles'>,
  isRounded: boolean,
): Pick<LayoutArrow, 'curve' | 'heads'> {
  const points = [...route];
  const polygons = [0, points.length - 1].flatMap((at, end) => {
    const [tip, next] = [route[at], route[end === 0 ? 1 : at - 1]];
    if (heads[end] !== true || !tip || !next) return [];
    const base = toward(tip, next, Math.min(HEAD.length, distance(tip, next) * (route.length === 2 ? 0.48 : 0.95)));
    points[at] = base;
    const scale = HEAD.halfWidth / distance(tip, base);
    const [dx, dy] = [(tip[1] - base[1]) * scale, (base[0] - tip[0]) * scale];
    return [[[base[0] + dx, base[1] + dy], tip, [base[0] - dx, base[1] - dy]] satisfies Point[]];
  });
  const solid = obstacles.map((obstacle) => grow(obstacle, CLEARANCE - 0.5));
  const curve = points.slice(0, 1);
  points.slice(1).forEach((corner, at) => {
    const [before = corner, after] = [points[at], points[at + 2]];
    const [start = corner, ...bend] = isRounded && after ? roundCorner([before, corner, after], solid) : [];
    curve.push(curve.at(-1) ?? start, start, start, ...bend);
  });
  return { curve, heads: polygons };
}

function roundCorner([before, corner, after]: readonly [Point, Point, Point], obstacles: readonly Obstacle[]): Point[] {
  for (const radius of RADII) {
    const back = (to: Point): Point => toward(corner, to, Math.min(radius, distance(corner, to) / 2));
    const [start, end] = [back(before), back(after)];
    const piece = [start, interpolatePoint(start, corner, 2 / 3), interpolatePoint(end, corner, 2 / 3), end];
    const path = flatten(piece);
    if (!obstacles.some((obstacle) => pathHits(path, obstacle))) return piece;
  }
  return [];
}

function toward(from: Point, to: Point, length: number): Point {
  return interpolatePoint(from, to, length / (distance(from, to) || 1));
}

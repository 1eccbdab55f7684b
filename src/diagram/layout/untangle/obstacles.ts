import { distance, interpolatePoint } from '../geometry.ts';
import type { Point, TextPlace } from '../layout.ts';
import type { Rect } from '../scene.ts';

/** An area that lines must stay out of: a rectangle, or the ellipse inside it. */
export interface Obstacle extends Rect {
  readonly isRound?: boolean;
}

/** The extent of Graphviz's 14-point text above and below its baseline. */
const [ASCENT, DESCENT] = [11, 3];

/** The rectangle around the lines of a text. Undefined if there are none. */
export function textArea(lines: readonly TextPlace[]): Rect | undefined {
  if (lines.length === 0) return undefined;
  return boundsAround(
    lines.flatMap(({ at: [x, y], width }): Point[] => [
      [x - width / 2, y - ASCENT],
      [x + width / 2, y + DESCENT],
    ]),
  );
}

export function moveText(lines: readonly TextPlace[], dx: number, dy: number): TextPlace[] {
  return lines.map(({ at: [x, y], width }) => ({ at: [x + dx, y + dy], width }));
}

export function boundsAround(points: readonly Point[]): Rect {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [x, y] of points) {
    [left, top, right, bottom] = [Math.min(left, x), Math.min(top, y), Math.max(right, x), Math.max(bottom, y)];
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}

export function grow({ x, y, width, height, isRound = false }: Obstacle, by: number): Obstacle {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by, isRound };
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x <= b.x + b.width && b.x <= a.x + a.width && a.y <= b.y + b.height && b.y <= a.y + a.height;
}

export function contains(outer: Rect, { x, y, width, height }: Rect): boolean {
  return x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;
}

/** True if any point of the segment is inside the obstacle. */
export function segmentHits(from: Point, to: Point, { x, y, width, height, isRound }: Obstacle): boolean {
  // In these coordinates, the obstacle is the unit circle or the square around it.
  const [ax, ay] = [(2 * (from[0] - x)) / width - 1, (2 * (from[1] - y)) / height - 1];
  const [dx, dy] = [(2 * (to[0] - from[0])) / width, (2 * (to[1] - from[1])) / height];
  if (Math.abs(ax + dx / 2) >= 1 + Math.abs(dx) / 2 || Math.abs(ay + dy / 2) >= 1 + Math.abs(dy) / 2) return false;
  if (isRound !== true) return Math.abs(ax * dy - ay * dx) <= Math.abs(dx) + Math.abs(dy);
  const share = Math.max(0, Math.min(1, -(ax * dx + ay * dy) / (dx * dx + dy * dy || 1)));
  return (ax + share * dx) ** 2 + (ay + share * dy) ** 2 < 1;
}

export function pathHits(path: readonly Point[], obstacle: Obstacle): boolean {
  return path.some((to, at) => at > 0 && segmentHits(path[at - 1] ?? to, to, obstacle));
}

/** How often a segment crosses a path. */
export function countCrossings(from: Point, to: Point, path: readonly Point[]): number {
  let count = 0;
  for (let at = 1; at < path.length; at += 1) {
    const [a = from, b = from] = [path[at - 1], path[at]];
    if (isLeftOf(from, to, a) !== isLeftOf(from, to, b) && isLeftOf(a, b, from) !== isLeftOf(a, b, to)) count += 1;
  }
  return count;
}

function isLeftOf(from: Point, to: Point, point: Point): boolean {
  return (to[0] - from[0]) * (point[1] - from[1]) > (to[1] - from[1]) * (point[0] - from[0]);
}

/** A polyline close to a Bézier curve. */
export function flatten(curve: readonly Point[]): Point[] {
  const path = curve.slice(0, 1);
  for (let at = 0; at + 3 < curve.length; at += 3) {
    const [a = [0, 0], b = a, c = a, d = a]: readonly Point[] = curve.slice(at, at + 4);
    const isStraight = distance(a, b) + distance(b, c) + distance(c, d) - distance(a, d) < 0.001;
    for (const share of isStraight ? [1] : SHARES) {
      const mix = (one: Point, other: Point): Point => interpolatePoint(one, other, share);
      path.push(mix(mix(mix(a, b), mix(b, c)), mix(mix(b, c), mix(c, d))));
    }
  }
  return path;
}

const SHARES = [1, 2, 3, 4, 5, 6, 7, 8].map((step) => step / 8);

/** The border of a rectangle as a closed path. */
export function borderOf({ x, y, width, height }: Rect): Point[] {
  const [right, bottom] = [x + width, y + height];
  return [
    [x, y],
    [right, y],
    [right, bottom],
    [x, bottom],
    [x, y],
  ];
}

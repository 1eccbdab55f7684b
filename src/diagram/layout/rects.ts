import type { Axis, Point, Range, Rect } from './layout.ts';

// The router calls these functions thousands of times. They index tuples, because destructuring one runs an iterator.

export const AXES = [0, 1] as const;
export const NO_RECT: Rect = { x: 0, y: 0, width: 0, height: 0 };

export function across(axis: Axis): Axis {
  return axis === 0 ? 1 : 0;
}

export function pointOn(axis: Axis, along: number, aside: number): [number, number] {
  return axis === 0 ? [along, aside] : [aside, along];
}

export function rangeOf({ x, y, width, height }: Rect, axis: Axis): Range {
  return axis === 0 ? [x, x + width] : [y, y + height];
}

export function middleOf(range: Range): number {
  return (range[0] + range[1]) / 2;
}

export function lengthOf(range: Range): number {
  return range[1] - range[0];
}

/** What two ranges share. Its length is negative if they are apart. */
export function intersect(a: Range, b: Range): Range {
  return [Math.max(a[0], b[0]), Math.min(a[1], b[1])];
}

export function clamp(value: number, range: Range): number {
  return Math.max(range[0], Math.min(range[1], value));
}

export function centerOf({ x, y, width, height }: Rect): Point {
  return [x + width / 2, y + height / 2];
}

export function cornersOf({ x, y, width, height }: Rect): Point[] {
  return [
    [x, y],
    [x + width, y],
    [x + width, y + height],
    [x, y + height],
  ];
}

export function boundsAround(points: readonly Point[]): Rect {
  let left = points[0]?.[0] ?? 0;
  let top = points[0]?.[1] ?? 0;
  let right = left;
  let bottom = top;
  for (const point of points) {
    left = Math.min(left, point[0]);
    top = Math.min(top, point[1]);
    right = Math.max(right, point[0]);
    bottom = Math.max(bottom, point[1]);
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}

export function grow({ x, y, width, height }: Rect, dx: number, dy = dx): Rect {
  return { x: x - dx, y: y - dy, width: width + 2 * dx, height: height + 2 * dy };
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x <= b.x + b.width && b.x <= a.x + a.width && a.y <= b.y + b.height && b.y <= a.y + a.height;
}

/** The length of the shortest right-angled path between two rectangles. */
export function gapBetween(a: Rect, b: Rect): number {
  return (
    Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width) + Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height)
  );
}

export type Segment = readonly [Point, Point];

export function segmentsOf(points: readonly Point[]): Segment[] {
  return points.slice(1).map((to, at) => [points[at] ?? to, to]);
}

/** The axis along which a segment runs. Undefined for a diagonal. */
export function axisOf(segment: Segment): Axis | undefined {
  return segment[0][1] === segment[1][1] ? 0 : segment[0][0] === segment[1][0] ? 1 : undefined;
}

/** True if any point of the segment is inside a rectangle. */
export function segmentHits([from, to]: Segment, { x, y, width, height }: Rect): boolean {
  // In these coordinates, the obstacle is the square around the unit circle.
  const [ax, ay] = [(2 * (from[0] - x)) / width - 1, (2 * (from[1] - y)) / height - 1];
  const [dx, dy] = [(2 * (to[0] - from[0])) / width, (2 * (to[1] - from[1])) / height];
  if (Math.abs(ax + dx / 2) >= 1 + Math.abs(dx) / 2 || Math.abs(ay + dy / 2) >= 1 + Math.abs(dy) / 2) return false;
  return Math.abs(ax * dy - ay * dx) <= Math.abs(dx) + Math.abs(dy);
}

export function contains(outer: Rect, { x, y, width, height }: Rect): boolean {
  return x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;
}

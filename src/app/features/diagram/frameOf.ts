import type { DrawingItem } from '../../../diagram/drawing/drawing.ts';
import { pointOnCurve } from '../../../diagram/layout/geometry.ts';
import type { Point } from '../../../diagram/layout/layout.ts';

/** Where an item lies in the figure, in points: its frame, or for an arrow the middle of its line, which has no size. */
export function frameOf(
  item: DrawingItem,
): { readonly x: number; readonly y: number; readonly width: number; readonly height: number } | undefined {
  if (item.frame) return item.frame;
  const middle = pointOnLine(item, 0.5);
  return middle && { x: middle[0], y: middle[1], width: 0, height: 0 };
}

/** A point on the line of an arrow, `share` of its pieces from its beginning; undefined if there is no line. */
export function pointOnLine({ shapes }: DrawingItem, share: number): Point | undefined {
  const line = shapes.find((shape) => shape.tag === 'path');
  if (line?.tag !== 'path') return undefined;
  const numbers = line.d.match(/-?\d+(?:\.\d+)?/g)?.map(Number) ?? [];
  const points = numbers.flatMap((x, at): Point[] => (at % 2 === 0 ? [[x, numbers[at + 1] ?? 0]] : []));
  return pointOnCurve(points, share);
}

import type { DrawingItem } from '../drawing/drawing.ts';
import { pointOnCurve, pointsIn } from '../layout/geometry.ts';
import type { Point, Rect } from '../layout/layout.ts';

/** An item's rectangle in the diagram, in points: its frame or, for an arrow, a zero-size rectangle at the middle of its line. */
export function frameOf({
  tile,
  item,
}: {
  readonly tile: Pick<Rect, 'x' | 'y'>;
  readonly item: DrawingItem;
}): Rect | undefined {
  if (item.frame) return { ...item.frame, x: tile.x + item.frame.x, y: tile.y + item.frame.y };
  const middle = pointOnLine(item, 0.5);
  return middle && { x: tile.x + middle[0], y: tile.y + middle[1], width: 0, height: 0 };
}

/** The point at `share` of an arrow's line, measured in segments. Undefined if it has no line. */
export function pointOnLine({ shapes }: DrawingItem, share: number): Point | undefined {
  const line = shapes.find((shape) => shape.tag === 'path');
  return line?.tag === 'path' ? pointOnCurve(pointsIn(line.d), share) : undefined;
}

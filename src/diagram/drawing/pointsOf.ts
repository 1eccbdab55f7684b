import { pointsIn } from '../layout/geometry.ts';
import type { Point } from '../layout/layout.ts';
import type { Shape } from './drawing.ts';

/** The corners or control points of one of Graphviz's shapes, which enclose it. Text has none. */
export function pointsOf(shape: Shape): Point[] {
  if (shape.tag !== 'ellipse')
    return pointsIn(shape.tag === 'polygon' ? shape.points : shape.tag === 'path' ? shape.d : '');
  return [-1, 1].map((side) => [shape.cx + side * shape.rx, shape.cy + side * shape.ry]);
}

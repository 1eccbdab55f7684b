import type { Paint, Shape } from '../drawing/drawing.ts';
import { pointsOf } from '../drawing/pointsOf.ts';
import type { Rect } from '../layout/layout.ts';
import { boundsAround } from '../layout/rects.ts';

/** A node shape, under its name in DOT. */
export type Form = 'box' | 'ellipse' | 'cylinder' | 'folder' | 'box3d' | 'hexagon' | 'octagon';

/** A closed shape, as formats with named shapes need it. */
export interface Outline {
  readonly form: Form;
  readonly area: Rect;
  /** Of its corners. Undefined if they are sharp. */
  readonly radius?: number | undefined;
  readonly paint: Paint;
}

/** The forms by the number of points with which Graphviz draws them. The last point repeats the first. */
const POLYGONS: Readonly<Record<number, Form>> = { 7: 'hexagon', 8: 'folder', 9: 'octagon' };
const CURVES: Readonly<Record<number, Form>> = { 19: 'cylinder', 37: 'hexagon', 49: 'octagon' };

/** The largest radius that Graphviz gives a corner. */
const ROUNDED = 12;

/** Undefined for text, icons and open lines. `next` is the shape that is painted after it. */
export function outlineOf(shape: Shape | undefined, next: Shape | undefined): Outline | undefined {
  if (shape === undefined || shape.tag === 'text') return undefined;
  if (shape.tag === 'rect') return { form: 'box', area: shape, radius: shape.rx, paint: shape };
  const points = pointsOf(shape);
  const found = { area: boundsAround(points), paint: shape };
  if (shape.tag === 'ellipse') return { form: 'ellipse', ...found };
  if (String(points[0]) !== String(points.at(-1))) return undefined;
  if (shape.tag === 'polygon') {
    const form = POLYGONS[points.length] ?? 'box';
    // The edges of the front face follow the six corners of a cuboid.
    return { form: form === 'hexagon' && next?.tag === 'path' ? 'box3d' : form, ...found };
  }
  if (shape.transform !== undefined) return undefined;
  const form = CURVES[points.length] ?? 'box';
  const radius = Math.min(ROUNDED, found.area.width / 3, found.area.height / 3);
  return { form, ...found, ...(form !== 'cylinder' && { radius }) };
}

/** The height of a folder's tab, and the depth of a cuboid, in Graphviz. */
export const RELIEF = 4;

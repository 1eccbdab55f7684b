import type { Rect } from '../scene.ts';

/** True if both have the same rectangles, with the same sizes and positions. */
export function hasSamePlaces(one: ReadonlyMap<string, Rect>, other: ReadonlyMap<string, Rect>): boolean {
  const isSame = (a: Rect, b: Rect | undefined): boolean =>
    b !== undefined && (['x', 'y', 'width', 'height'] as const).every((key) => Math.abs(a[key] - b[key]) < 0.01);
  return one.size === other.size && [...one].every(([id, rect]) => isSame(rect, other.get(id)));
}

import type { DrawingItem, Shape } from '#diagram/drawing/drawing.ts';

type Fields = Readonly<Record<string, unknown>>;

/** True if two items render identically, so that React can skip the update. */
export function sameItem(a: DrawingItem, b: DrawingItem): boolean {
  return (
    a === b || (a.key === b.key && a.elementId === b.elementId && a.label === b.label && sameShapes(a.shapes, b.shapes))
  );
}

export function sameShapes(a: readonly Shape[], b: readonly Shape[]): boolean {
  return (
    a.length === b.length && a.every((shape, at) => sameShape(shape as unknown as Fields, b[at] as Fields | undefined))
  );
}

function sameShape(a: Fields, b: Fields | undefined): boolean {
  if (!b) return false;
  for (const name in a) if (a[name] !== b[name]) return false;
  for (const name in b) if (!(name in a)) return false;
  return true;
}

import { useLayoutEffect, useRef, type RefObject } from 'react';
import type { DrawingItem } from '../../../diagram/drawing/drawing.ts';
import type { Rect } from '../../../diagram/layout/scene.ts';
import type { TileItem } from '../../../diagram/tiles/tiledDrawing.ts';
import { frameOf } from './frameOf.ts';
import { sameItem } from './sameItem.ts';

const GLIDE_MS = 240;
const stillness = matchMedia('(prefers-reduced-motion: reduce)');

type Items = ReadonlyMap<string, TileItem>;

/**
 * Moves the items of a diagram smoothly to their new places, and fades in changed lines. `parts` has one child for each item,
 * in their order. Nothing moves if the user prefers reduced motion, or unless `isWhole`: `items` are the whole diagram.
 */
export function useLayoutTransition(
  parts: RefObject<SVGGElement | null>,
  items: readonly TileItem[],
  isWhole: boolean,
): void {
  const before = useRef<Items>(undefined);
  useLayoutEffect(() => {
    const known = before.current;
    const present = isWhole ? new Map(items.map((one) => [one.item.key, one])) : undefined;
    before.current = present;
    if (!known || !present || stillness.matches) return;
    items.forEach((one, at) => {
      const motion = motionOf(one, known, present);
      if (motion) parts.current?.children[at]?.animate(motion, { duration: GLIDE_MS, easing: 'ease-out' });
    });
  }, [parts, items, isWhole]);
}

function motionOf({ tile, item }: TileItem, known: Items, present: Items): Keyframe[] | undefined {
  const [from, to] = [frameIn(item, known), frameIn(item, present)];
  if (from && to) {
    const [x, y] = [from.x - to.x, from.y - to.y];
    if (Math.hypot(x, y) < 0.01) return undefined;
    // The animated transform replaces the attribute, which holds the position of the tile.
    return [
      { transform: `translate(${tile.x + x}px, ${tile.y + y}px)` },
      { transform: `translate(${tile.x}px, ${tile.y}px)` },
    ];
  }
  const before = known.get(item.key);
  const isSame = before?.tile.x === tile.x && before.tile.y === tile.y && sameItem(before.item, item);
  return isSame ? undefined : [{ opacity: 0 }, { opacity: 1 }];
}

/** A caption moves with its group. */
function frameIn({ key, elementId, isCaption }: DrawingItem, items: Items): Rect | undefined {
  const framed = items.get(isCaption ? `group ${elementId}` : key);
  return framed?.item.frame && frameOf(framed);
}

import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import type { DrawingItem } from '#diagram/drawing/drawing.ts';
import type { Rect } from '#diagram/layout/layout.ts';
import { frameOf } from '#diagram/tiles/frameOf.ts';
import type { TiledDrawing, TileItem } from '#diagram/tiles/tiledDrawing.ts';
import { isSmall } from './itemsInView.ts';
import { originOf } from './localShapes.ts';
import { sameItem } from './sameItem.ts';
import type { Viewport } from './viewport.ts';

const GLIDE_MS = 240;
const stillness = matchMedia('(prefers-reduced-motion: reduce)');

/** The state of the last paint, from which the next transition starts. */
interface Painted {
  readonly drawing: TiledDrawing;
  readonly items: ReadonlyMap<string, TileItem>;
  readonly viewport: Viewport;
}

/**
 * Animates items to their new positions and fades in changed lines. `parts` has one child per item, in order. Off for reduced motion, for large
 * diagrams, and after a key, because the next key would wait for the frames of the animation.
 */
export function useLayoutTransition(
  parts: RefObject<SVGGElement | null>,
  drawing: TiledDrawing,
  items: readonly TileItem[],
  viewport: Viewport,
): void {
  const painted = useRef<Painted>(undefined);
  const isByKey = useIsByKey();
  useLayoutEffect(() => {
    // Start just before painting, because a drop changes the viewport in a second render.
    const frame = requestAnimationFrame(() => {
      const before = painted.current;
      const now = isSmall(drawing)
        ? { drawing, viewport, items: new Map(items.map((one) => [one.item.key, one])) }
        : undefined;
      painted.current = now;
      if (!before || !now || before.drawing === drawing || isByKey.current || stillness.matches) return;
      items.forEach((one, at) => {
        const motion = motionOf(one, before, now);
        if (motion) parts.current?.children[at]?.animate(motion, { duration: GLIDE_MS, easing: 'ease-out' });
      });
    });
    return () => cancelAnimationFrame(frame);
  }, [parts, drawing, items, viewport, isByKey]);
}

/** Whether the last input was a key, and not a pointer. */
function useIsByKey(): RefObject<boolean> {
  const isByKey = useRef(false);
  useEffect(() => {
    const listening = new AbortController();
    const note = ({ type }: Event): void => void (isByKey.current = type === 'keydown');
    for (const type of ['keydown', 'pointerdown', 'pointerup'])
      addEventListener(type, note, { capture: true, passive: true, signal: listening.signal });
    return () => listening.abort();
  }, []);
  return isByKey;
}

function motionOf({ tile, item }: TileItem, before: Painted, now: Painted): Keyframe[] | undefined {
  const [from, to] = [frameIn(item, before), frameIn(item, now)];
  const [old, view] = [before.viewport, now.viewport];
  if (from && to) {
    const origin = originOf(tile, item);
    const scale = old.scale / view.scale;
    const x = (old.x - view.x) / view.scale + (from.x - to.x + origin.x) * scale;
    const y = (old.y - view.y) / view.scale + (from.y - to.y + origin.y) * scale;
    if (scale === 1 && Math.hypot(x - origin.x, y - origin.y) < 0.01) return undefined;
    // The animated transform replaces the attribute, which holds the origin of the item.
    return [
      { transform: `translate(${x}px, ${y}px) scale(${scale})` },
      { transform: `translate(${origin.x}px, ${origin.y}px) scale(1)` },
    ];
  }
  const known = before.items.get(item.key);
  const isSame = known?.tile.x === tile.x && known.tile.y === tile.y && sameItem(known.item, item);
  return isSame && old.scale === view.scale ? undefined : [{ opacity: 0 }, { opacity: 1 }];
}

/** The frame of an item in a painted drawing. A caption uses the frame of its card or container, so that they move together. */
function frameIn({ key, elementId, isCaption }: DrawingItem, { items }: Painted): Rect | undefined {
  const framed = isCaption ? (items.get(`group ${elementId}`) ?? items.get(`box ${elementId}`)) : items.get(key);
  return framed?.item.frame && frameOf(framed);
}

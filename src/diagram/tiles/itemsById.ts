import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { nearestShown } from '#core/model/nearestShown.ts';
import type { DrawingItem } from '../drawing/drawing.ts';

/** The first box of each element, or else its first line. */
export const itemsById = memoize((items: readonly DrawingItem[]): ReadonlyMap<ElementId, DrawingItem> => {
  const all = items.filter((item) => !item.isCaption && !item.isStandby).toReversed();
  const ranked = [...all.filter((item) => item.kind === 'arrow'), ...all.filter((item) => item.kind !== 'arrow')];
  return new Map(ranked.flatMap((item) => [item.elementId, ...(item.alsoIds ?? [])].map((id) => [id, item] as const)));
});

/** The element itself if it is drawn, or else the drawn element that stands in for it: the line of one of its parts, or what is around it. */
export function shownAs(
  index: DesignIndex,
  elementId: ElementId,
  isDrawn: (id: ElementId) => boolean,
  isLine: (id: ElementId) => boolean,
): ElementId | undefined {
  return nearestShown(index, elementId, (id) =>
    isDrawn(id) ? id : index.children(id).find((child) => isLine(child.id))?.id,
  );
}

import type { DesignIndex } from '../../../core/model/designIndex.ts';
import type { ElementId } from '../../../core/model/element.ts';
import { nearestShown } from '../../../core/model/nearestShown.ts';
import type { Drawing, DrawingItem } from '../../../diagram/drawing/drawing.ts';

const known = new WeakMap<Drawing, ReadonlyMap<ElementId, DrawingItem>>();

/**
 * The part of the figure that stands for an element: its own, for what is drawn as a line only (a DRBD resource) the line of
 * one of its parts, or else that of the nearest element that is drawn. Undefined if the figure leaves it out.
 */
export function placeInDiagram(drawing: Drawing, index: DesignIndex, id: ElementId): DrawingItem | undefined {
  const items = itemsOf(drawing);
  return nearestShown(
    index,
    id,
    (at) =>
      items.get(at) ??
      index
        .children(at)
        .map((child) => items.get(child.id))
        .find((item) => item?.kind === 'arrow'),
  );
}

function itemsOf(drawing: Drawing): ReadonlyMap<ElementId, DrawingItem> {
  let items = known.get(drawing);
  if (!items) {
    const all = drawing.items.filter((item) => !item.isCaption && !item.isStandby).toReversed();
    // Lines may stand for an element besides its box, which wins; of several lines the first does.
    const inRank = [...all.filter((item) => item.kind === 'arrow'), ...all.filter((item) => item.kind !== 'arrow')];
    const entries = inRank.flatMap((item) =>
      [item.elementId, ...(item.alsoIds ?? [])].map((id) => [id, item] as const),
    );
    known.set(drawing, (items = new Map(entries)));
  }
  return items;
}

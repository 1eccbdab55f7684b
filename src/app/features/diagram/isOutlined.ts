import type { ElementId } from '#core/model/element.ts';
import type { DrawingItem } from '#diagram/drawing/drawing.ts';

/** True if an item shows a selected element. A row that belongs to its card's element, such as a filer's address, gets no second outline. */
export function isOutlined(
  { elementId, alsoIds = [], kind, parentKey }: DrawingItem,
  selected: ReadonlySet<ElementId>,
): boolean {
  if (parentKey === `group ${elementId}`) return false;
  return selected.has(elementId) || (kind !== 'arrow' && alsoIds.some((id) => selected.has(id)));
}

import { isHiddenIn, type Appearances } from './appearance.ts';
import type { DesignIndex } from './designIndex.ts';
import type { ElementBase, ElementId } from './element.ts';
import { fieldValue } from './fieldValue.ts';
import { nearestShown } from './nearestShown.ts';

/**
 * The drawn element that carries the note of an element: itself, or else the nearest one. Undefined if the view hides the element, or what it is a
 * part of.
 */
export function noteAnchor(
  element: ElementBase,
  index: DesignIndex,
  appearance: Appearances | undefined,
  isDrawn: (id: ElementId) => boolean,
): ElementId | undefined {
  const isHidden = (id: ElementId | undefined): boolean => isHiddenIn(appearance, id);
  const find = (id: ElementId): ElementId | undefined => (isHidden(id) || isDrawn(id) ? id : undefined);
  const serverId = fieldValue(element, 'serverId');
  // A membership or replica belongs to its own server, not to the other members.
  const anchorId =
    find(element.id) ??
    (typeof serverId === 'string' ? find(serverId) : undefined) ??
    nearestShown(index, element.id, find);
  return isHidden(anchorId) || (anchorId !== element.id && isHidden(index.parentOf(element)?.id))
    ? undefined
    : anchorId;
}

import type { ElementId } from '#core/model/element.ts';
import { isRelation, type Card, type ResolvedCards } from '../model/cardDiagram.ts';
import type { Outline } from './arrangement.ts';

/** True if cards have anything that a diagram of storage alone lacks: boxes, plain frames, tiers, relations or rows that the author chose. */
export function isSketch({ cards, frames, links }: ResolvedCards): boolean {
  return (
    cards.some(({ role, position }) => role === 'box' || role === 'empty frame' || position?.row !== undefined) ||
    frames.some(({ role }) => role === 'plain' || role === 'tier') ||
    links.some(isRelation)
  );
}

/**
 * Creates the function that lists the regions of a block: the locations and plain frames around all its cards. Blocks with the same enclosures
 * get the same objects.
 */
export function createRegionFinder(diagram: ResolvedCards): (cards: readonly [Card, ...Card[]]) => Outline[] {
  const frames = new Map(diagram.frames.map((frame) => [frame.elementId, frame]));
  const [byPath, used] = [new Map<string, Outline>(), new Set<ElementId>()];
  return ([{ elementId, enclosureIds }, ...others]) => {
    const split = enclosureIds.findIndex((id, depth) => others.some((card) => card.enclosureIds[depth] !== id));
    return enclosureIds.slice(0, split === -1 ? undefined : split).map((id, depth) => {
      const [path, frame] = [enclosureIds.slice(0, depth + 1).join(' '), frames.get(id)];
      const region = byPath.get(path) ?? {
        id: used.has(id) ? `${id}~${elementId}` : id,
        frame,
        title: frame?.title ?? '',
      };
      byPath.set(path, region);
      used.add(id);
      return region;
    });
  };
}

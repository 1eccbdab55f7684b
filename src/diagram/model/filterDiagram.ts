import type { ElementId } from '#core/model/element.ts';
import type { Diagram, DrawnArrow } from './diagram.ts';

/**
 * Reduces a diagram to some elements, with their contents, arrow ends and enclosing groups, and the arrows among them. Undefined if none
 * is drawn.
 */
export function filterDiagram(diagram: Diagram, wanted: ReadonlySet<ElementId>): Diagram | undefined {
  const parents = new Map<ElementId, ElementId | undefined>([
    ...diagram.groups.map((group) => [group.elementId, group.parentId] as const),
    ...diagram.boxes.map((box) => [box.elementId, box.parentId] as const),
  ]);
  const around = (id: ElementId): ElementId[] => {
    const parent = parents.get(id);
    return parent === undefined ? [] : [parent, ...around(parent)];
  };
  // What an element depends on is not a part of it.
  const ends = diagram.arrows.flatMap(({ elementId, meaning, from, to }) =>
    wanted.has(elementId) && meaning !== 'dependency' ? [from, to] : [],
  );
  const chosen = [...parents.keys()].filter((id) => [id, ...around(id)].some((part) => wanted.has(part)));
  const kept = new Set([...chosen, ...ends].flatMap((id) => [id, ...around(id)]));
  if (kept.size === 0) return undefined;
  const isKept = ({ elementId }: { readonly elementId: ElementId }): boolean => kept.has(elementId);
  const hasEnds = ({ from, to }: DrawnArrow): boolean => kept.has(from) && kept.has(to);
  return {
    ...diagram,
    groups: diagram.groups.filter(isKept),
    boxes: diagram.boxes.filter(isKept),
    arrows: diagram.arrows.filter(hasEnds),
  };
}

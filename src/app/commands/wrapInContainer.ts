import { plainMeaning, type PaletteItem } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import { bySiblingOrder } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { referencesIn } from '#core/model/reference.ts';
import { engine } from '#engine/editorEngine.ts';
import { newId } from '#platform/newId.ts';
import { moveTogether } from './moveTogether.ts';

/** The result of wrapping elements in a new container. */
interface Surrounded {
  readonly label: string;
  readonly design: Design;
  readonly aroundId: ElementId;
}

/** Wraps elements in a new container from the palette, created in their current or an outer container. Undefined if it refuses any element. */
export function wrapInContainer(design: Design, ids: readonly ElementId[], item: PaletteItem): Surrounded | undefined {
  // A selection rectangle also catches networks, which no container takes.
  const all = outermost(design, ids);
  const boxes = all.filter((id) => engine.nesting(design).node(id)?.form !== 'chip');
  const [first, ...others] = boxes.length > 0 ? boxes : all;
  if (first === undefined) return undefined;
  const shared = containersOf(design, first).filter((at) =>
    others.every((id) => containersOf(design, id).includes(at)),
  );
  // A drop that rearranges the elements by itself, such as a rack on their cluster, would take more than the selection.
  const places = [...shared, undefined].flatMap(
    (at) => plainMeaning(engine.dropVerdict(design, { new: item.id }, at)) ?? [],
  );
  const added = places
    .map((drop) => drop.edit(design, newId))
    .find(({ elements }) => elements[first] === design.elements[first]);
  if (!added) return undefined;
  for (const aroundId of Object.keys(added.elements)) {
    if (design.elements[aroundId]) continue;
    // A frame takes a whole server or cluster, and so surrounds the parts of it at once.
    const label = places[0]?.label ?? item.label;
    if (
      [first, ...others].every((id) => containersOf(added, id).includes(aroundId)) &&
      added.elements[aroundId]?.type === 'frame'
    )
      return { label, design: added, aroundId };
    const move = moveTogether(
      added,
      engine.dropVerdict(added, { move: first }, aroundId),
      [first, ...others],
      aroundId,
    );
    if (!move.ok) continue;
    const moved = move.edit(added, newId);
    if ([first, ...others].every((id) => isHeldBy(moved, id, aroundId)))
      return { label: move.label, design: moved, aroundId };
  }
  return undefined;
}

/**
 * The elements to move, without those that follow a moved container or parent. In design order, so that addresses and node ids do not depend on
 * selection order.
 */
function outermost(design: Design, ids: readonly ElementId[]): readonly ElementId[] {
  const tree = engine.nesting(design);
  return ids
    .flatMap((id) => design.elements[id] ?? [])
    .filter(({ id }) => tree.node(id) && !containersOf(design, id).some((outer) => ids.includes(outer)))
    .toSorted(bySiblingOrder)
    .map(({ id }) => id);
}

/** The containers around an element, the innermost first. */
function containersOf(design: Design, id: ElementId): readonly ElementId[] {
  const outer = engine.nesting(design).containerOf(id);
  return outer === undefined ? [] : [outer, ...containersOf(design, outer)];
}

/** True if the element is nested in the container or refers to it, as a cluster's server refers to its rack. */
function isHeldBy(design: Design, id: ElementId, aroundId: ElementId): boolean {
  const element = design.elements[id];
  const uses = element ? referencesIn(element, engine.catalog.get(element.type)?.references ?? []) : [];
  // Check the nesting last, because computing it for a large design takes longer than all the rest.
  return uses.some(({ targetId }) => targetId === aroundId) || containersOf(design, id).includes(aroundId);
}

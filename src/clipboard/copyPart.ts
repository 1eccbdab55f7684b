import { filterAppearances, ownerOf } from '#core/model/appearance.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { containersOf, type Nesting } from '#core/model/nesting.ts';
import { referencesIn } from '#core/model/reference.ts';
import type { Part } from './part.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { containerMembers } from '#core/model/containerMembers.ts';

/**
 * Copies the selected elements with their children and the relations among them. Copying two servers includes the DRBD resource
 * between their disks; copying one does not. A resource copied by itself includes its disks.
 */
export function copyPart(index: DesignIndex, tree: Nesting, ids: readonly ElementId[]): Part {
  const chosen = ids.filter((id) => index.get(id));
  const taken = new Set<ElementId>();
  takeInside(index, tree, chosen, taken);
  // A pool can be drawn around a site that has all its members.
  const isInChosenSite = (id: ElementId): boolean =>
    ancestorsOf(index, id).some((one) => one.type === 'site' && chosen.includes(one.id));
  for (const [id, memberIds] of containerMembers(index))
    if (memberIds.every(isInChosenSite)) takeInside(index, tree, [id], taken);
  takeInside(index, tree, storageOfParts(index, tree, chosen), taken);
  for (let size = -1; size !== taken.size;) {
    size = taken.size;
    for (const element of index.elements) {
      if (taken.has(element.id) || tree.node(element.id) || index.parentOf(element)) continue;
      if (joinsOnly(index, element, taken)) takeInside(index, tree, [element.id], taken);
    }
  }
  const isInside = (id: ElementId): boolean => {
    const [, around] = containersOf(index, tree, id);
    return around !== undefined && taken.has(around);
  };
  const elements = index.elements.filter(({ id }) => taken.has(id));
  const leadingOut = elements.flatMap((element) => {
    const type = index.catalog.get(element.type);
    return referencesIn(element, type?.references ?? []).flatMap(({ path, spec, targetId }) => {
      const target = taken.has(targetId) ? undefined : index.get(targetId);
      const isHome = type?.parents.includes(String(path[0])) === true;
      return target
        ? [{ target, isNeeded: spec.onDelete === 'cascade' && !isHome && isWhole(index, tree, targetId) }]
        : [];
    });
  });
  const needed = leadingOut.flatMap(({ target, isNeeded }) => (isNeeded ? [target] : []));
  const views = viewsOf(index.design).map((view) => ({
    name: viewName(view),
    appearance: filterAppearances(view.appearance, (key) => taken.has(ownerOf(key))),
  }));
  return {
    ...(views.some(({ appearance }) => Object.keys(appearance).length > 0) && { views }),
    versions: index.design.versions,
    roots: chosen.filter((id) => !isInside(id)),
    outside: Object.fromEntries(leadingOut.map(({ target: { id, type, name } }) => [id, { type, name }])),
    elements: Object.fromEntries(elements.map((element) => [element.id, element])),
    needed: Object.fromEntries(needed.map((element) => [element.id, element])),
  };
}

/** True for an element without children, such as a network, which can be copied by itself. */
function isWhole(index: DesignIndex, tree: Nesting, id: ElementId): boolean {
  return index.children(id).length === 0 && (tree.node(id)?.children ?? []).length === 0;
}

function takeInside(index: DesignIndex, tree: Nesting, ids: readonly ElementId[], taken: Set<ElementId>): void {
  const queue = [...ids];
  for (let id = queue.pop(); id !== undefined; id = queue.pop()) {
    if (taken.has(id)) continue;
    taken.add(id);
    queue.push(...index.children(id).map((child) => child.id));
    queue.push(...(tree.node(id)?.children ?? []).map((child) => child.id));
  }
}

/** The storage used only by selected elements that have no box, such as the disks under a resource. A copy needs its own. */
function storageOfParts(index: DesignIndex, tree: Nesting, chosen: readonly ElementId[]): readonly ElementId[] {
  return chosen
    .flatMap((id) => index.children(id))
    .filter((part) => !tree.node(part.id))
    .flatMap((part) => referencesIn(part, index.catalog.get(part.type)?.references ?? []))
    .flatMap(({ spec, targetId }) => (spec.to === 'storage' && spec.takesSlot !== true ? [targetId] : []));
}

/** True if the relation and its children refer to a copied element, and all their required references are to copied elements. */
function joinsOnly(index: DesignIndex, relation: ElementBase, taken: ReadonlySet<ElementId>): boolean {
  const own = [relation, ...index.children(relation.id)];
  const inside = new Set(own.map(({ id }) => id));
  const uses = own
    .flatMap((element) => referencesIn(element, index.catalog.get(element.type)?.references ?? []))
    .filter(({ targetId }) => !inside.has(targetId));
  const binding = uses.filter(({ spec }) => spec.onDelete === 'cascade' || spec.to === 'storage');
  return binding.length > 0 && binding.every(({ targetId }) => taken.has(targetId));
}

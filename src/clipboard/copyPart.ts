import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { filterAppearances, ownerOf } from '#core/model/appearance.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import { referencesOf, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { containersOf, type Nesting } from '#core/model/nesting.ts';
import type { ReferenceUse } from '#core/model/reference.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import type { Part } from './part.ts';

/** The design that is copied from. */
export interface CopySource {
  readonly index: DesignIndex;
  readonly tree: Nesting;
  isStorage(type: string): boolean;
}

/**
 * Copies the selected elements with their children and the relations among them. Copying two servers includes the DRBD resource
 * between their disks; copying one does not. A resource copied by itself includes its disks. Copying all members of a cluster, pool or tier
 * includes that group, and the LUNs and exports that only they use.
 */
export function copyPart(source: CopySource, ids: readonly ElementId[]): Part {
  const { index, tree } = source;
  const chosen = new Set(ids.filter((id) => index.get(id)));
  const taken = new Set<ElementId>();
  const take = (more: Iterable<ElementId>): void => takeInside(source, more, taken);
  take(chosen);
  const isInside = (id: ElementId): boolean => taken.has(containersOf(index, tree, id)[1] ?? '');
  const roots = [...chosen].filter((id) => !isInside(id));
  const isInChosenSite = (id: ElementId): boolean =>
    ancestorsOf(index, id).some((one) => one.type === 'site' && chosen.has(one.id));
  // The copy of a group's only member is its second member.
  const groups = [...containerMembers(index)].filter(
    ([id, members]) =>
      taken.has(id) || members.every(isInChosenSite) || (members.length > 1 && members.every((one) => taken.has(one))),
  );
  take(groups.map(([id]) => id));
  take(storageOfParts(source, chosen));
  const members = new Set(groups.flatMap(([, memberIds]) => memberIds));
  take(storageOfMembers(source, members, taken));
  const relations = index.elements.filter((element) => !tree.node(element.id) && !index.parentOf(element));
  for (let size = -1; size !== taken.size;) {
    size = taken.size;
    for (const relation of relations) {
      if (taken.has(relation.id)) continue;
      if (joinsOnly(index, relation, taken) || joinsMembers(index, relation, members)) take([relation.id]);
    }
  }
  const elements = index.elements.filter(({ id }) => taken.has(id));
  const needed = neededBy(source, elements, new Set(roots));
  const outside = [...elements, ...needed]
    .flatMap((element) => referencesOf(element, index.catalog))
    .flatMap(({ targetId }) => (taken.has(targetId) ? [] : (index.get(targetId) ?? [])));
  const views = viewsOf(index.design).map((view) => ({
    name: viewName(view),
    appearance: filterAppearances(view.appearance, (key) => taken.has(ownerOf(key))),
  }));
  return {
    ...(views.some(({ appearance }) => Object.keys(appearance).length > 0) && { views }),
    versions: index.design.versions,
    roots,
    outside: Object.fromEntries(outside.map(({ id, type, name }) => [id, { type, name }])),
    elements: Object.fromEntries(elements.map((element) => [element.id, element])),
    needed: Object.fromEntries(needed.map((element) => [element.id, element])),
  };
}

function takeInside({ index, tree }: CopySource, ids: Iterable<ElementId>, taken: Set<ElementId>): void {
  const queue = [...ids];
  for (let id = queue.pop(); id !== undefined; id = queue.pop()) {
    if (taken.has(id)) continue;
    taken.add(id);
    queue.push(...index.children(id).map((child) => child.id));
    queue.push(...(tree.node(id)?.children ?? []).map((child) => child.id));
  }
}

/** The storage used only by selected elements that have no box, such as the disks under a resource. A copy needs its own. */
function storageOfParts({ index, tree }: CopySource, chosen: ReadonlySet<ElementId>): readonly ElementId[] {
  return [...chosen]
    .flatMap((id) => index.children(id))
    .filter((part) => !tree.node(part.id))
    .flatMap((part) => referencesOf(part, index.catalog))
    .flatMap(({ spec, targetId }) => (spec.to === 'storage' && spec.takesSlot !== true ? [targetId] : []));
}

/** The storage on a device, such as a LUN or an export, that the members use and nothing else does. */
function storageOfMembers(
  { index, isStorage }: CopySource,
  members: ReadonlySet<ElementId>,
  taken: ReadonlySet<ElementId>,
): readonly ElementId[] {
  const usersOf = (id: ElementId): readonly ElementBase[] =>
    index.referrers(id).flatMap(({ element, spec }) => {
      if (spec.to !== 'storage') return [];
      return index.parentOf(element)?.id === id ? usersOf(element.id) : [element];
    });
  const isOurs = (user: ElementBase): boolean =>
    referencesOf(user, index.catalog).some(({ targetId }) => members.has(targetId)) ||
    (members.size > 0 && taken.has(user.id) && !('serverId' in user));
  return index.elements.flatMap((element) => {
    const parent = isStorage(element.type) ? index.parentOf(element) : undefined;
    const users = parent && isDevice(index, parent) ? usersOf(element.id) : [];
    return users.length > 0 && users.every(isOurs) ? [element.id] : [];
  });
}

/** True for an array, a filer or a SAN switch: equipment that stands by itself, and that several clusters can use. */
function isDevice({ catalog }: DesignIndex, element: ElementBase): boolean {
  const type = catalog.get(element.type);
  return type?.boxOf(element)?.tier !== undefined && type.parents.includes('siteId');
}

/** The networks and devices that the elements cannot do without. A device comes with its own parts, but not with the storage on it. */
function neededBy(
  { index, tree, isStorage }: CopySource,
  elements: readonly ElementBase[],
  roots: ReadonlySet<ElementId>,
): readonly ElementBase[] {
  const isLeaf = ({ id }: ElementBase): boolean =>
    index.children(id).length === 0 && (tree.node(id)?.children ?? []).length === 0;
  const all = new Set(elements);
  // A set visits the entries that are added during the loop.
  for (const element of all) {
    const parent = index.parentOf(element);
    for (const { spec, targetId } of referencesOf(element, index.catalog)) {
      const target = index.get(targetId);
      if (!target || (target === parent && roots.has(element.id))) continue;
      const isRequired = spec.onDelete === 'cascade' && target !== parent && isLeaf(target);
      const isNetwork = target.type === 'network' && isDevice(index, element);
      if (isRequired || isNetwork || (spec.to !== 'any' && isDevice(index, target))) all.add(target);
    }
    if (isDevice(index, element))
      for (const part of index.children(element.id)) if (!isStorage(part.type)) all.add(part);
  }
  return [...all].slice(elements.length);
}

/** The references without which a relation or one of its children makes no sense. */
function bindingsOf(index: DesignIndex, relation: ElementBase): readonly ReferenceUse[] {
  const own = [relation, ...index.children(relation.id)];
  const inside = new Set(own.map(({ id }) => id));
  return own
    .flatMap((element) => referencesOf(element, index.catalog))
    .filter(({ spec, targetId }) => !inside.has(targetId) && (spec.onDelete === 'cascade' || spec.to === 'storage'));
}

/** True if the relation and its children refer to a copied element, and all their required references are to copied elements. */
function joinsOnly(index: DesignIndex, relation: ElementBase, taken: ReadonlySet<ElementId>): boolean {
  const bindings = bindingsOf(index, relation);
  return bindings.length > 0 && bindings.every(({ targetId }) => taken.has(targetId));
}

/** True for a relation among the members of copied groups, even if it also leads elsewhere, as DRBD does to a remote copy. */
function joinsMembers(index: DesignIndex, relation: ElementBase, members: ReadonlySet<ElementId>): boolean {
  return bindingsOf(index, relation).filter(({ targetId }) => members.has(targetId)).length > 1;
}

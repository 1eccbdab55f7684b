import { memoize } from '#core/lazy.ts';
import { EFFECTS } from '#core/model/defect.ts';
import { referencesOf } from '#core/model/designIndex.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { reportSubjectsOf } from './subjects.ts';

/** Storage with what runs on it: elements that need the servers and networks of a cluster, and that nothing else needs. */
export type Volume = readonly ElementId[];

export interface Volumes {
  readonly all: readonly Volume[];
  /** Each class has two or more volumes that differ only in names and sizes. Their elements correspond by position. */
  readonly classes: readonly (readonly Volume[])[];
  /** True if the elements of a group that lacks some of these volumes are simulated as in the whole group. */
  agreesWith(smaller: GroupAnalysis): boolean;
}

const NONE: Volumes = { all: [], classes: [], agreesWith: () => true };

/** The fields of every element that no simulation reads. */
const UNREAD = { name: 0, order: 0, note: 0, frameId: 0, valueOrigins: 0, identifiers: 0, procurement: 0 } as const;

/** The key of the resources that many volumes share, such as the lock manager. No element has it as its id. */
const SHARED = '';

/** True if the number or order of the volumes has decided something on the way to this state. */
export function countsVolumes(state: GroupAnalysis): boolean {
  return state.simulation.isUnsettled ?? resilienceOfKinds.some((kind) => kind.countsVolumes?.(state));
}

/** The volumes of a group without failures. It has none if their number matters. */
export const volumesOf = memoize((group: GroupAnalysis): Volumes => {
  if (reportSubjectsOf(group.paths).length < 2 || countsVolumes(group)) return NONE;
  const { index } = group;
  const partIds = new Set(index.elements.flatMap((element) => (traitsOf(element, group) ? element.id : [])));
  const sharedIds = findSharedClones(group, partIds);
  const facts = describeElements(group, sharedIds);
  const sets = createDisjointSets();
  for (const [id, own] of facts) {
    // What the rest of the cluster needs joins it, and so is like nothing else.
    print(own, (text): undefined => {
      if (partIds.has(text)) sets.join(partIds.has(id) ? id : SHARED, text);
    });
  }
  const volumes = groupBy(
    index.elements.filter(({ id }) => partIds.has(id) && sets.find(id) !== sets.find(SHARED)),
    ({ id }) => sets.find(id),
  );
  const all = [...volumes.values()].map((parts) => parts.toSorted(byType).map(({ id }) => id));
  const bySignature = groupBy(all, (ids) => {
    const positions = new Map(ids.map((id, at) => [id, at]));
    return ids.map((id) => print(facts.get(id), (text) => positions.get(text))).join();
  });
  return {
    all,
    classes: [...bySignature.values()].filter(({ length }) => length > 1),
    agreesWith: (smaller) =>
      [...describeElements(smaller, sharedIds)].every(([id, own]) => print(own) === print(facts.get(id))),
  };
});

/** True if two groups differ only in names, paths and sizes that no simulation reads. */
export function isSimulatedAlike(a: GroupAnalysis, b: GroupAnalysis): boolean {
  const describe = (group: GroupAnalysis): string =>
    print([{ ...group.design, elements: 0 }, ...describeElements(group, new Set())]);
  return a.index.elements.length === b.index.elements.length && !countsVolumes(a) && describe(a) === describe(b);
}

function traitsOf(element: ElementBase, { index }: GroupAnalysis): object | undefined {
  if (element.imported) return undefined;
  return resilienceOfKinds.flatMap((kind) => kind.volumeTraits?.(element, index) ?? [])[0];
}

function byType(a: ElementBase, b: ElementBase): number {
  return Number(a.type > b.type) - Number(a.type < b.type);
}

/** JSON in which functions count as present, and `positionOf` can replace a text. */
function print(value: unknown, positionOf?: (text: string) => number | undefined): string {
  return JSON.stringify(value, (_key, one: unknown) =>
    typeof one === 'function' ? true : typeof one === 'string' ? (positionOf?.(one) ?? one) : one,
  );
}

/** The clones that run for elements which have no reference to each other. A clone runs wherever it can, whatever depends on it. */
function findSharedClones({ index, managed }: GroupAnalysis, partIds: ReadonlySet<ElementId>): ReadonlySet<string> {
  const sets = createDisjointSets();
  for (const element of index.elements.filter(({ id }) => partIds.has(id))) {
    for (const { targetId } of referencesOf(element, index.catalog))
      if (partIds.has(targetId)) sets.join(element.id, targetId);
  }
  const isShared = ({ form, elementIds }: ManagedResource): boolean =>
    form.type === 'clone' && new Set(elementIds.map(sets.find)).size > 1;
  return new Set(managed.filter(isShared).map(({ id }) => id));
}

/** All that a simulation reads of each element: its fields, what is derived from them, its resources and its defects. Other elements appear as ids. */
function describeElements(group: GroupAnalysis, sharedIds: ReadonlySet<string>): ReadonlyMap<ElementId, object> {
  const { index, paths, managed, simulation } = group;
  const byOwner = groupBy(managed, ({ id, elementIds }) => (sharedIds.has(id) ? SHARED : (elementIds[0] ?? SHARED)));
  const describeResource = createResourceDescriber(managed, byOwner);
  const resourcesOf = (id: ElementId): readonly object[] => (byOwner.get(id) ?? []).map(describeResource);
  const subjects = new Map(reportSubjectsOf(paths).map((one) => [one.element, one]));
  const describe = (element: ElementBase): object => {
    const { id } = element;
    const subject = subjects.get(element);
    return [
      { ...UNREAD, ...element, ...UNREAD, ...traitsOf(element, group) },
      paths.restsOn(id),
      subject && [subject.serverIds, subject.storageIds],
      resourcesOf(id),
      EFFECTS.filter((type) => simulation.effects[type].has(id)),
    ];
  };
  return new Map([[SHARED, resourcesOf(SHARED)], ...index.elements.map((one) => [one.id, describe(one)] as const)]);
}

/** Describes a resource without what is derived from names. It refers to another resource by its element, and its position there. */
function createResourceDescriber(
  managed: readonly ManagedResource[],
  byOwner: ReadonlyMap<ElementId, readonly ManagedResource[]>,
): (resource: ManagedResource) => object {
  const places = new Map([...byOwner].flatMap(([ownerId, own]) => own.map(({ id }, at) => [id, [ownerId, at]])));
  const refer = <T extends { readonly managedId: string }>(one: T): object => ({
    ...one,
    managedId: places.get(one.managedId),
  });
  const members = managed.flatMap(({ id, form }) => (form.type === 'member' ? { id, ...form } : []));
  const predecessors = new Map(
    [...groupBy(members, ({ group }) => group).values()].flatMap((own) =>
      own.toSorted((a, b) => a.rank - b.rank).map(({ id }, at, sorted) => [id, places.get(sorted[at - 1]?.id ?? id)]),
    ),
  );
  return (resource) => ({
    ...resource,
    id: places.get(resource.id),
    identity: 0,
    agent: resource.agent.standard === 'systemd' ? 0 : resource.agent,
    parameters: 0,
    title: 0,
    elementIds: places.get(resource.id)?.[0] === SHARED ? 0 : resource.elementIds,
    form: predecessors.get(resource.id) ?? resource.form,
    needs: resource.needs.map(refer),
    relations: resource.relations?.map(refer),
    requiredAttribute: places.get(resource.requiredAttribute ?? ''),
  });
}

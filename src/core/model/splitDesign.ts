import { changedElements, editLineageKey } from './changedElements.ts';
import { emptyDesign, type Design } from './design.ts';
import { bySiblingOrder, indexDesign, referencesOf, type DesignIndex } from './designIndex.ts';
import { createDisjointSets } from './disjointSets.ts';
import type { ElementBase, ElementCatalog, ElementId } from './element.ts';
import { groupBy } from './groupBy.ts';

/** Elements that are connected by references: usually a cluster with its storage and clients. */
export interface Group {
  /** The group's elements in sibling order, without shared elements. */
  readonly members: readonly [ElementBase, ...ElementBase[]];
  /** The members and the shared elements that they depend on. It has no title, view settings or waivers. */
  readonly design: Design;
}

/** A design split into independent groups. Shared elements, such as networks and racks, do not connect groups. */
export interface Split {
  readonly design: Design;
  /** All shared elements, and nothing else. */
  readonly shared: Design;
  /** The independent groups, in the order of their first members. */
  readonly groups: readonly Group[];
  /** The group of each member, and of each missing element that a member refers to. */
  groupOf(id: ElementId): Group | undefined;
}

/** A split that reuses an earlier version's lookup table and adds only the changes since, so that an edit copies little. */
interface LayeredSplit extends Split {
  readonly earlier: ReadonlyMap<ElementId, Group | undefined>;
  readonly recent: ReadonlyMap<ElementId, Group | undefined>;
}

const MAX_RECENT = 1_000;

/** What the split needs to know about the element types. */
export interface SplitContext {
  readonly catalog: ElementCatalog;
  /** If true, dependencies do not connect groups, so a group may refer to elements that it lacks. */
  readonly ignoresDependencies?: boolean;
  /** The shared elements that an element depends on without a reference. */
  dependsOn(element: ElementBase, shared: DesignIndex): readonly ElementId[];
}

/** Creates a function that splits designs. After an edit it rebuilds only the changed groups and reuses the other group objects. */
export function createSplitter(context: SplitContext): (design: Design) => Split {
  const latestByHistory = new WeakMap<object, LayeredSplit>();
  return (design) => {
    const split = splitDesign(design, context, latestByHistory.get(editLineageKey(design)));
    latestByHistory.set(editLineageKey(design), split);
    return split;
  };
}

function splitDesign(design: Design, context: SplitContext, previous: LayeredSplit | undefined): LayeredSplit {
  const isShared = ({ type }: ElementBase): boolean => context.catalog.get(type)?.isShared === true;
  const base = previous && hasSameSettings(previous.design, design) ? previous : undefined;
  const { removed, added } = changedElements(base?.design.elements ?? {}, design.elements);
  const changed = [...removed, ...added];
  if (base && changed.length === 0) return { ...base, design };

  const hasSameShared = base !== undefined && !changed.some(isShared);
  const shared = hasSameShared ? base.shared : designOf(Object.values(design.elements).filter(isShared), design);
  // Any group may depend on a shared element that is new or has a new address.
  const stale = new Set(
    hasSameShared
      ? changed
          .flatMap((element) => [element.id, ...targetsOf(element, context)])
          .flatMap((id) => base.groupOf(id) ?? [])
      : base?.groups,
  );
  const gone = new Set(removed);
  const loose = [...[...stale].flatMap(({ members }) => members), ...added].filter(
    (element) => !isShared(element) && !gone.has(element),
  );
  const sharedIndex = indexDesign(shared, context.catalog);
  const changes = new Map(hasSameShared ? base.recent : []);
  for (const group of hasSameShared ? stale : []) {
    for (const member of group.members)
      for (const id of [member.id, ...targetsOf(member, context)]) changes.set(id, undefined);
  }
  const fresh = connect(loose, sharedIndex, context).map(({ members, ids }) => {
    const elements = [...sharedUsedBy(members, sharedIndex, context), ...members];
    const old = base?.groupOf(members[0].id);
    const group = old && holdsExactly(old.design, elements) ? old : { members, design: designOf(elements, design) };
    for (const id of ids) changes.set(id, group);
    return group;
  });
  const groups = [...(base?.groups ?? []).filter((group) => !stale.has(group)), ...fresh];
  groups.sort((a, b) => bySiblingOrder(a.members[0], b.members[0]));
  const before = hasSameShared ? base.earlier : new Map<ElementId, Group>();
  return withLookup(
    { design, shared, groups },
    changes.size > MAX_RECENT ? [new Map([...before, ...changes]), new Map()] : [before, changes],
  );
}

/** Adds the `groupOf` lookup to a split. It is a separate function, because a closure in `splitDesign` would keep all earlier splits in memory. */
function withLookup(
  split: Omit<Split, 'groupOf'>,
  [earlier, recent]: readonly [LayeredSplit['earlier'], LayeredSplit['recent']],
): LayeredSplit {
  return { ...split, earlier, recent, groupOf: (id) => (recent.has(id) ? recent : earlier).get(id) };
}

function hasSameSettings(a: Design, b: Design): boolean {
  return a.targetOs === b.targetOs && a.profile === b.profile && a.separation === b.separation;
}

function designOf(elements: readonly ElementBase[], { versions, targetOs, profile, separation }: Design): Design {
  const byId = Object.fromEntries(elements.map((element) => [element.id, element]));
  return { ...emptyDesign('', versions), targetOs, profile, separation, elements: byId };
}

function holdsExactly({ elements }: Design, wanted: readonly ElementBase[]): boolean {
  return Object.keys(elements).length === wanted.length && wanted.every((element) => elements[element.id] === element);
}

function targetsOf(element: ElementBase, { catalog, ignoresDependencies }: SplitContext): readonly ElementId[] {
  const all = referencesOf(element, catalog);
  return (ignoresDependencies ? all.filter(({ spec }) => !spec.isDependency) : all).map(({ targetId }) => targetId);
}

/** The connected components. `ids` includes the missing elements that a component refers to. */
function connect(
  elements: readonly ElementBase[],
  shared: DesignIndex,
  context: SplitContext,
): readonly { readonly members: Group['members']; readonly ids: readonly ElementId[] }[] {
  const sets = createDisjointSets();
  const ids = new Set<ElementId>();
  for (const element of elements) {
    for (const id of [element.id, ...targetsOf(element, context).filter((target) => !shared.get(target))]) {
      sets.join(id, element.id);
      ids.add(id);
    }
  }
  const idsByRoot = groupBy(ids, sets.find);
  return [...groupBy(elements.toSorted(bySiblingOrder), ({ id }) => sets.find(id))].map(([root, members]) => ({
    members,
    ids: idsByRoot.get(root) ?? [],
  }));
}

/** The shared elements that the members use, directly or indirectly, such as the room around a rack. */
function sharedUsedBy(members: readonly ElementBase[], shared: DesignIndex, context: SplitContext): ElementBase[] {
  const all = new Set(members);
  // The loop also visits the elements that it adds.
  for (const element of all) {
    for (const id of [...targetsOf(element, context), ...context.dependsOn(element, shared)]) {
      const target = shared.get(id);
      if (target) all.add(target);
    }
  }
  return [...all].slice(members.length);
}

import { nextOrder, putElement, putElements, removeElements, type NewId } from '#core/edits/edit.ts';
import { patchViews } from '#core/edits/patchView.ts';
import { appearanceOfCopies } from '#core/edits/setAppearance.ts';
import { nextName } from '#core/edits/unused.ts';
import { appearanceAt, filterAppearances, keyNames } from '#core/model/appearance.ts';
import { viewName } from '#core/model/views.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { acceptsType, referencesIn, type ReferenceSpec, type ReferenceUse } from '#core/model/reference.ts';
import { assignUniqueValues } from './assignUniqueValues.ts';
import type { Part } from './part.ts';
import { movedSubnets } from './uniqueValue.ts';

export interface PasteContext {
  readonly catalog: ElementCatalog;
  isStorage(type: string): boolean;
}

/** The result of pasting copied elements into a design. */
export interface Pasted {
  readonly design: Design;
  /** The copies of the selected elements that could be placed. */
  readonly roots: readonly ElementId[];
  /** The id of each copy, by that of its original. A copy that could not be placed is not in the design. */
  readonly ids: ReadonlyMap<ElementId, ElementId>;
  /** The elements outside the part that the design has no match for. */
  readonly unmatched: ReadonlySet<ElementId>;
}

interface Paste {
  readonly part: Part;
  readonly newId: NewId;
  /** The candidate parents of a selected element, innermost first. */
  chainOf(rootId: ElementId): readonly ElementId[];
}

/** A placeholder for a missing reference target. It never remains in a design. */
const NOWHERE = 'nowhere';

/**
 * Adds a copy of the part. Internal references point to the copies; external references to the original target or an element of the same type and
 * name. Without a match, required targets are pasted too and other targets count as deleted. Each selected element goes into the first parent in
 * its chain that accepts it. Unique values are regenerated.
 */
export function pastePart(
  { catalog, isStorage }: PasteContext,
  design: Design,
  { part, chainOf, newId }: Paste,
): Pasted {
  const index = indexDesign(design, catalog);
  const likeOf = createMatcher(index, part);
  const likes = Object.values(part.needed).map((needed) => ({ needed, like: likeOf(needed.id) }));
  const elements = [...Object.values(part.elements), ...likes.flatMap(({ needed, like }) => (like ? [] : [needed]))];
  const ids = idsFor(design, elements, newId);
  const fits = (id: ElementId, spec: ReferenceSpec): boolean => {
    const type = Object.hasOwn(design.elements, id) ? design.elements[id]?.type : undefined;
    return type !== undefined && acceptsType(spec, type, isStorage);
  };
  const unmatched = new Set<ElementId>();
  // A design that lacks a network of the copied servers is another system. Its servers only share names with their clients.
  const isOtherSystem =
    likes.some(({ needed, like }) => needed.type === 'network' && !like) &&
    elements.some(({ type }) => type === 'server');
  const targetIn = (id: ElementId, spec: ReferenceSpec): ElementId => {
    const like = likeOf(id);
    if (like && fits(like.id, spec) && !(isOtherSystem && like.type === 'server')) return like.id;
    unmatched.add(id);
    return NOWHERE;
  };
  // An element on storage occupies all of it: a volume holds one filesystem, and a filesystem holds no other.
  const isCovered = (id: ElementId, type: string): boolean =>
    index.get(id)?.type === type || index.children(id).some((other) => other.type === type);
  const rootIds = new Set(part.roots);
  const firstOrder = nextOrder(design);
  const raw = elements.map((element, at): ElementBase => {
    const type = catalog.get(element.type);
    const isHome = ({ path }: ReferenceUse): boolean =>
      rootIds.has(element.id) && path.length === 1 && type?.parents[0] === path[0];
    // Drop the import data: the source lines, their mistakes and the identifiers belong to the original, not the copy.
    // A copy of owned hardware has yet to be bought.
    const original: ElementBase & { readonly procurement?: unknown } = element;
    const { imported: _imported, identifiers: _identifiers, procurement: _procurement, ...plain } = original;
    const copy = withReferences(
      ids.get(element.id) === element.id ? element : plain,
      referencesIn(element, type?.references ?? []),
      (use) => {
        const home = isHome(use) ? chainOf(element.id).find((id) => fits(id, use.spec)) : undefined;
        const target = ids.get(use.targetId) ?? home ?? targetIn(use.targetId, use.spec);
        return isHome(use) && use.spec.to === 'storage' && isCovered(target, element.type) ? NOWHERE : target;
      },
    );
    return {
      ...withStandbysSwapped(catalog, copy, element, design),
      id: ids.get(element.id) ?? NOWHERE,
      order: firstOrder + at,
    };
  });
  const stub = putElement(design, { id: NOWHERE, type: NOWHERE, name: '', order: 0 });
  const whole = removeElements(catalog, putElements(stub, raw), [NOWHERE]);
  const copies = raw.flatMap(({ id }) => whole.elements[id] ?? []);
  const next = putElements(design, assignUniqueValues(catalog, design, copies, movedSubnets(likes)));
  const roots = part.roots.flatMap((id) => next.elements[ids.get(id) ?? '']?.id ?? []);
  return { design: withAppearance(next, part, ids), roots, ids, unmatched };
}

/** Each view takes the appearance from the view of the same name, or else from the first. */
function withAppearance(
  design: Design,
  { views, outside, elements }: Part,
  ids: ReadonlyMap<ElementId, ElementId>,
): Design {
  if (!views) return design;
  const known = new Set([...ids.values(), ...Object.keys(outside)]);
  const isLost = (id: ElementId): boolean => known.has(id) && !Object.hasOwn(design.elements, id);
  return patchViews(design, (view) => {
    const source = views.find(({ name }) => name === viewName(view)) ?? views[0];
    const copied = filterAppearances(appearanceOfCopies(source?.appearance, ids), (key) => !keyNames(key, isLost));
    const labels = new Set(Object.values(view.appearance ?? {}).flatMap(({ label }) => label ?? []));
    const relabeled = [...ids].flatMap(([oldId, id]) => {
      const own = appearanceAt(copied, id);
      // A copy that keeps its name, such as a disk in a copied server, keeps its label too.
      if (own?.label === undefined || design.elements[id]?.name === elements[oldId]?.name) return [];
      const label = nextName(labels, own.label);
      labels.add(label);
      return [[id, { ...own, label }] as const];
    });
    return { appearance: { ...view.appearance, ...copied, ...Object.fromEntries(relabeled) } };
  });
}

/** If the copy is pasted on a standby server of the original, the original's server becomes the copy's standby. */
function withStandbysSwapped(
  catalog: ElementCatalog,
  copy: ElementBase,
  original: ElementBase,
  design: Design,
): ElementBase {
  const lists = Object.entries(catalog.get(copy.type)?.fields ?? {}).flatMap(([field, schema]) => {
    const [homeField, list] = [metadataOf(schema)?.exceptIn, fieldValue(copy, field)];
    if (homeField === undefined || !Array.isArray(list)) return [];
    const [home, old] = [String(fieldValue(copy, homeField)), String(fieldValue(original, homeField))];
    const instead =
      design.elements[old]?.type === design.elements[home]?.type && Object.hasOwn(design.elements, old) ? [old] : [];
    return [[field, list.flatMap((id: unknown) => (id === home ? instead : [id]))] as const];
  });
  return { ...copy, ...Object.fromEntries(lists) };
}

/**
 * Finds what stands for an element outside the part: the element with its id, or else one of the same type and name. A required network or device
 * must also have the same purpose, transport and network, and a part of a device must be in that device.
 */
function createMatcher(index: DesignIndex, { needed, outside }: Part): (id: ElementId) => ElementBase | undefined {
  const named = groupBy(index.elements, ({ type, name }) => `${type} ${name}`);
  const suits = (wanted: ElementBase, like: ElementBase): boolean => {
    const isSame = (field: string): boolean => fieldValue(wanted, field) === fieldValue(like, field);
    const hasSameTarget = (field: string): boolean => {
      const id = fieldValue(wanted, field);
      return typeof id === 'string' ? (match(id)?.id ?? NOWHERE) === fieldValue(like, field) : isSame(field);
    };
    const owners = index.catalog.get(wanted.type)?.parents.filter((field) => field !== 'siteId') ?? [];
    return ['purpose', 'transport'].every(isSame) && [...owners, 'networkId'].every(hasSameTarget);
  };
  const find = (id: ElementId): ElementBase | undefined => {
    const wanted = Object.hasOwn(needed, id) ? needed[id] : undefined;
    const known = wanted ?? (Object.hasOwn(outside, id) ? outside[id] : undefined);
    const same = index.get(id);
    if (!known) return same;
    const likes = [...(same?.type === known.type ? [same] : []), ...(named.get(`${known.type} ${known.name}`) ?? [])];
    return likes.find((like) => !wanted || suits(wanted, like));
  };
  const matches = new Map<ElementId, ElementBase | undefined>();
  const match = (id: ElementId): ElementBase | undefined => {
    // The first entry ends a cycle of references.
    if (!matches.has(id)) matches.set(id, undefined).set(id, find(id));
    return matches.get(id);
  };
  return match;
}

/**
 * Assigns ids to the copies. An id that the design does not use is kept, so cut elements regain their identity, and a second
 * paste is recognized as a copy.
 */
function idsFor(design: Design, elements: readonly ElementBase[], newId: NewId): Map<ElementId, ElementId> {
  const ids = new Map<ElementId, ElementId>();
  const used = new Set<ElementId>([NOWHERE]);
  for (const { id, type } of elements) {
    let free = id;
    while (used.has(free) || Object.hasOwn(design.elements, free)) free = newId(type);
    used.add(free);
    ids.set(id, free);
  }
  return ids;
}

/** Returns the element with its reference targets replaced. The structure of lists and entries is preserved. */
function withReferences(
  element: ElementBase,
  uses: readonly ReferenceUse[],
  targetOf: (use: ReferenceUse) => ElementId,
): ElementBase {
  const copy = JSON.parse(JSON.stringify(element)) as Record<string | number, unknown>;
  for (const use of uses) {
    const [last, ...before] = use.path.toReversed();
    const holder = before.reduceRight<Record<string | number, unknown>>(
      (at, key) => at[key] as Record<string | number, unknown>,
      copy,
    );
    if (last !== undefined) holder[last] = targetOf(use);
  }
  return copy as unknown as ElementBase;
}

import { changedElements } from './changedElements.ts';
import type { Design } from './design.ts';
import { isA, type ElementBase, type ElementCatalog, type ElementId, type ElementType } from './element.ts';
import { fieldValue } from './fieldValue.ts';
import { groupBy } from './groupBy.ts';
import { referencesIn, type ReferenceUse } from './reference.ts';

/** One reference to an element, seen from the element that holds it. */
export interface Referrer extends ReferenceUse {
  readonly element: ElementBase;
}

/** Look-ups over one design; made once per design and shared. All lists are in sibling order. */
export interface DesignIndex {
  readonly design: Design;
  readonly catalog: ElementCatalog;
  /** All elements, in sibling order. */
  readonly elements: readonly ElementBase[];
  get(id: ElementId | undefined): ElementBase | undefined;
  find<T extends ElementBase>(type: ElementType<T>, id: ElementId | undefined): T | undefined;
  all<T extends ElementBase>(type: ElementType<T>): readonly T[];
  /** Elements of `type` whose top-level field (a reference or a list of references) names `id`. */
  by<T extends ElementBase>(type: ElementType<T>, field: keyof T & string, id: ElementId): readonly T[];
  referrers(id: ElementId): readonly Referrer[];
  parentOf(element: ElementBase): ElementBase | undefined;
  /** Elements whose parent is `id`; without id, those that have no parent. */
  children(id?: ElementId): readonly ElementBase[];
}

const cache = new WeakMap<Design, WeakMap<ElementCatalog, DesignIndex>>();

/**
 * Indexes a design; the same design and catalog give the same index object. `previous`, the index of a similar design, only
 * saves time.
 */
export function indexDesign(design: Design, catalog: ElementCatalog, previous?: DesignIndex): DesignIndex {
  let perCatalog = cache.get(design);
  if (!perCatalog) cache.set(design, (perCatalog = new WeakMap()));
  let index = perCatalog.get(catalog);
  if (!index) perCatalog.set(catalog, (index = buildIndex(design, catalog, previous)));
  return index;
}

/** Sibling order: `order`, then id. */
export function bySiblingOrder(a: ElementBase, b: ElementBase): number {
  return a.order - b.order || (a.id < b.id ? -1 : a.id > b.id ? 1 : 0);
}

/** The elements of one type, and their lookup tables by field. Indexes share it while none of the elements changes. */
interface TypeTable {
  readonly elements: readonly ElementBase[];
  readonly byField: Map<string, Map<ElementId, ElementBase[]>>;
}

const typeTables = new WeakMap<DesignIndex, ReadonlyMap<string, TypeTable>>();

function sortElements(
  design: Design,
  previous: DesignIndex | undefined,
): { readonly elements: readonly ElementBase[]; readonly byType: ReadonlyMap<string, TypeTable> } {
  const { removed, added } = changedElements(previous?.design.elements ?? {}, design.elements);
  const gone = new Set(removed);
  // The sort is fast, because the old elements are one sorted run.
  const update = (old: readonly ElementBase[] = [], fresh: readonly ElementBase[] = []): ElementBase[] =>
    [...old.filter((element) => !gone.has(element)), ...fresh].sort(bySiblingOrder);
  const byType = new Map(previous && typeTables.get(previous));
  const addedByType = groupBy(added, ({ type }) => type);
  for (const type of new Set([...addedByType.keys(), ...removed.map((element) => element.type)])) {
    byType.set(type, { elements: update(byType.get(type)?.elements, addedByType.get(type)), byField: new Map() });
  }
  return { elements: update(previous?.elements, added), byType };
}

function buildIndex(design: Design, catalog: ElementCatalog, previous: DesignIndex | undefined): DesignIndex {
  const { elements, byType } = sortElements(design, previous);
  const get = (id: ElementId | undefined): ElementBase | undefined =>
    id !== undefined && Object.hasOwn(design.elements, id) ? design.elements[id] : undefined;
  let referrerMap: Map<ElementId, Referrer[]> | undefined;
  let childMap: ReadonlyMap<ElementId | undefined, readonly ElementBase[]> | undefined;

  const parentOf = (element: ElementBase): ElementBase | undefined => {
    for (const field of catalog.get(element.type)?.parents ?? []) {
      const id = fieldValue(element, field);
      const parent = typeof id === 'string' ? get(id) : undefined;
      if (parent) return parent;
    }
    return undefined;
  };

  const index: DesignIndex = {
    design,
    catalog,
    elements,
    get,
    find: (type, id) => {
      const element = get(id);
      return isA(type, element) ? element : undefined;
    },
    all: <T extends ElementBase>(type: ElementType<T>) => (byType.get(type.type)?.elements ?? []) as readonly T[],
    by: <T extends ElementBase>(type: ElementType<T>, field: keyof T & string, id: ElementId) => {
      const table = byType.get(type.type);
      if (!table) return [];
      let map = table.byField.get(field);
      if (!map) table.byField.set(field, (map = mapField(table.elements, field)));
      return (map.get(id) ?? []) as unknown as readonly T[];
    },
    referrers: (id) => (referrerMap ??= mapReferrers(elements, catalog)).get(id) ?? [],
    parentOf,
    children: (id) => (childMap ??= groupBy(elements, (element) => parentOf(element)?.id)).get(id) ?? [],
  };
  typeTables.set(index, byType);
  return index;
}

function mapField(elements: readonly ElementBase[], field: string): Map<ElementId, ElementBase[]> {
  const map = new Map<ElementId, ElementBase[]>();
  for (const element of elements) {
    const value = fieldValue(element, field);
    for (const id of Array.isArray(value) ? new Set(value) : [value]) {
      if (typeof id === 'string') push(map, id, element);
    }
  }
  return map;
}

function mapReferrers(elements: readonly ElementBase[], catalog: ElementCatalog): Map<ElementId, Referrer[]> {
  const map = new Map<ElementId, Referrer[]>();
  for (const element of elements) {
    for (const use of referencesIn(element, catalog.get(element.type)?.references ?? [])) {
      push(map, use.targetId, { ...use, element });
    }
  }
  return map;
}

function push<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const list = map.get(key);
  if (list) list.push(value);
  else map.set(key, [value]);
}

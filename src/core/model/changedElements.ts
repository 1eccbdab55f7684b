import type { Design } from './design.ts';
import type { ElementBase, ElementId } from './element.ts';

type Elements = Design['elements'];

/** The difference between two versions of a design. A modified element is in both lists. */
export interface ElementChanges {
  readonly removed: readonly ElementBase[];
  readonly added: readonly ElementBase[];
}

/** A record of one edit. It holds no elements, so it keeps no old version in memory. */
interface Revision {
  readonly history: object;
  readonly parent: Revision | undefined;
  readonly depth: number;
  readonly ids: readonly ElementId[];
}

/** After this many edits the chain of revisions starts again, at the cost of one full comparison. */
const MAX_DEPTH = 200;

const revisions = new WeakMap<Elements, Revision>();

/** Adds, replaces and deletes elements, and records their ids for `changedElements`. */
export function withElements(design: Design, put: readonly ElementBase[], deleted: readonly ElementId[] = []): Design {
  const elements = copyOf(design.elements);
  for (const id of deleted) delete elements[id];
  for (const element of put) elements[element.id] = element;
  const last = revisionOf(design.elements);
  const parent = last.depth < MAX_DEPTH ? last : undefined;
  const ids = [...deleted, ...put.map(({ id }) => id)];
  revisions.set(elements, { history: last.history, parent, depth: parent ? parent.depth + 1 : 0, ids });
  return { ...design, elements };
}

/** V8 keeps a record with more keys than this as a hash table, which a loop copies twice as fast as a spread. */
const MAX_SPREAD = 1020;

function copyOf(elements: Elements): Record<ElementId, ElementBase> {
  const ids = Object.keys(elements);
  if (ids.length <= MAX_SPREAD) return { ...elements };
  const copy: Record<ElementId, ElementBase> = {};
  for (const id of ids) copy[id] = elements[id] as ElementBase;
  return copy;
}

/** A cache key shared by a design and all designs derived from it by edits. */
export function editLineageKey({ elements }: Design): object {
  return revisionOf(elements).history;
}

/** Finds changed elements by object identity. If the versions are a few edits apart, it visits only the edited elements. */
export function changedElements(before: Elements, after: Elements): ElementChanges {
  const ids = editedBetween(revisions.get(before), revisions.get(after)) ?? [
    ...Object.keys(before),
    ...Object.keys(after),
  ];
  const [removed, added]: [ElementBase[], ElementBase[]] = [[], []];
  for (const id of new Set(ids)) {
    const old = Object.hasOwn(before, id) ? before[id] : undefined;
    const element = Object.hasOwn(after, id) ? after[id] : undefined;
    if (old === element) continue;
    if (old) removed.push(old);
    if (element) added.push(element);
  }
  return { removed, added };
}

function revisionOf(elements: Elements): Revision {
  let revision = revisions.get(elements);
  if (!revision) revisions.set(elements, (revision = { history: {}, parent: undefined, depth: 0, ids: [] }));
  return revision;
}

/** The ids of the elements edited between each revision and their common ancestor. Undefined if there is no common ancestor. */
function editedBetween(first: Revision | undefined, second: Revision | undefined): readonly ElementId[] | undefined {
  const edits: Revision[] = [];
  let [a, b] = [first, second];
  while (a && b && a !== b) {
    if (a.depth < b.depth) [a, b] = [b, a];
    edits.push(a);
    a = a.parent;
  }
  return a && b ? edits.flatMap(({ ids }) => ids) : undefined;
}

import type { Design } from './design.ts';
import type { ElementBase } from './element.ts';

type Elements = Design['elements'];

/** The difference between two versions of a design. A modified element is in both lists. */
export interface ElementChanges {
  readonly removed: readonly ElementBase[];
  readonly added: readonly ElementBase[];
}

const NONE: ElementChanges = { removed: [], added: [] };

/** The index and the groups both ask for the same pair. Both keys are weak, so that no old version stays in memory. */
const cache = new WeakMap<Elements, WeakMap<Elements, ElementChanges>>();

/** Compares elements by identity, which edits preserve. */
export function changedElements(before: Elements, after: Elements): ElementChanges {
  if (before === after) return NONE;
  const known = cache.get(after)?.get(before);
  if (known) return known;
  const [removed, added]: [ElementBase[], ElementBase[]] = [[], []];
  for (const id in after) {
    const [old, element] = [before[id], after[id]];
    if (old === element || !element) continue;
    added.push(element);
    if (old && Object.hasOwn(before, id)) removed.push(old);
  }
  for (const id in before) if (!Object.hasOwn(after, id)) removed.push(before[id] as ElementBase);
  const changes = { removed, added };
  cache.set(after, new WeakMap([[before, changes]]));
  return changes;
}

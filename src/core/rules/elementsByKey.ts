import { memoize } from '../lazy.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementType } from '../model/element.ts';
import { byName } from './formatNames.ts';

/** Returns the lookup keys of an element. There may be none or several. */
export type KeysOf<T extends ElementBase> = (element: T, index: DesignIndex) => readonly string[];

/** Creates a lookup of the elements of a type by derived keys. It is built once per design, and results are sorted by name. */
export function elementsByKey<T extends ElementBase>(
  type: ElementType<T>,
  keysOf: KeysOf<T>,
): (index: DesignIndex) => ReadonlyMap<string, readonly T[]> {
  return memoize((index: DesignIndex) => {
    const groups = new Map<string, T[]>();
    for (const element of byName(index.all(type))) {
      for (const key of new Set(keysOf(element, index))) {
        const group = groups.get(key);
        if (group) group.push(element);
        else groups.set(key, [element]);
      }
    }
    return groups;
  });
}

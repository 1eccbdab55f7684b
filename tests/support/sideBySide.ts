import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';

/**
 * The elements of several designs in one. The ids of all but the first get a suffix, and all values stay, so names and
 * addresses collide. With `share`, networks, sites and failure domains that have the same id become one.
 */
export function sideBySide([first, ...others]: readonly [Design, ...Design[]], share: boolean): Design {
  const copies = others.flatMap(({ elements }, at) => {
    const isKept = (id: string) =>
      share && engine.catalog.get(elements[id]!.type)!.isShared && first.elements[id]?.type === elements[id]!.type;
    const copy = (value: unknown, key: string): unknown => {
      if (Array.isArray(value)) return value.map((entry) => copy(entry, key));
      if (typeof value === 'object' && value !== null) {
        return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, copy(inner, name)]));
      }
      const isId = typeof value === 'string' && /^id$|Ids?$/.test(key) && Object.hasOwn(elements, value);
      return isId && !isKept(value) ? `${value}-copy${at}` : value;
    };
    return Object.values(elements)
      .filter(({ id }) => !isKept(id))
      .map((element) => copy(element, '') as typeof element);
  });
  return { ...first, elements: { ...first.elements, ...Object.fromEntries(copies.map((one) => [one.id, one])) } };
}

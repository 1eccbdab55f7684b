import { derivedName } from '#core/edits/derivedName.ts';
import { namesOf, nextName } from '#core/edits/unused.ts';
import { withChangesMarked } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign } from '#core/model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementType } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { createValueAssigner, subnetsOf } from './uniqueValue.ts';

/**
 * Gives copies new values for what they claim, such as hostnames. Unused values are kept; values that cannot be
 * generated are cleared. Derived names are updated: "r0 on alice" becomes "r1 on alice2". `renamed` holds known replacements.
 */
export function assignUniqueValues(
  catalog: ElementCatalog,
  design: Design,
  copies: readonly ElementBase[],
  renamed = new Map<string, string>(),
): readonly ElementBase[] {
  const there = Object.values(design.elements);
  const withOwnValues = createValueAssigner(indexDesign(design, catalog), copies, renamed);
  // Process subnets first, because the new addresses depend on them.
  const inOrder = copies.toSorted((a, b) => subnetsOf([b]).length - subnetsOf([a]).length);
  const own = new Map(inOrder.map((copy) => [copy.id, withOwnValues(copy)]));
  const named = withOwnNames(
    copies.map((copy) => {
      const done = own.get(copy.id) ?? copy;
      return { ...done, name: nameFor(copy, done, catalog) ?? derivedName(copy.name, renamed) };
    }),
    { catalog, there },
  );
  return named.map((copy, at) => withChangesMarked(catalog, copy, copies[at]));
}

/** If a copy was named after a value that is cleared, such as a WWPN, it is named after its type instead. */
function nameFor(copy: ElementBase, done: ElementBase, catalog: ElementCatalog): string | undefined {
  const type = catalog.get(copy.type);
  const isNameless = Object.keys(type?.fields ?? {}).some(
    (field) => copy.name !== '' && fieldValue(copy, field) === copy.name && fieldValue(done, field) === '',
  );
  return isNameless ? type?.label : undefined;
}

/** Numbers each name that clashes with a sibling in the design. */
function withOwnNames(
  copies: readonly ElementBase[],
  { catalog, there }: { readonly catalog: ElementCatalog; readonly there: readonly ElementBase[] },
): readonly ElementBase[] {
  const placeOf = (element: ElementBase): string =>
    `${element.type} ${String(parentKey(element, catalog.get(element.type)))}`;
  const namesByPlace = (elements: readonly ElementBase[]): Map<string, Set<string>> =>
    new Map([...groupBy(elements, placeOf)].map(([place, alike]) => [place, namesOf(alike)]));
  const [rivals, taken] = [namesByPlace(there), namesByPlace([...there, ...copies])];
  return copies.map((copy) => {
    const names = taken.get(placeOf(copy));
    if (!names || !rivals.get(placeOf(copy))?.has(copy.name)) return copy;
    const name = nextName(names, copy.name);
    names.add(name);
    return { ...copy, name };
  });
}

function parentKey(element: ElementBase, type: ElementType | undefined): unknown {
  // Reports name a machine without its location.
  return type?.parents
    .filter((field) => field !== 'siteId' || type.isShared)
    .map((field) => fieldValue(element, field))
    .find((value) => value !== undefined);
}

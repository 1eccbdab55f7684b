import { derivedName } from '#core/edits/derivedName.ts';
import { putElements } from '#core/edits/edit.ts';
import { memoize } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementType } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { Address, FailureDomain, Site } from '#kinds/common/index.ts';

/**
 * The design as messages name it. Servers, clusters, networks and devices that share a name get what tells them apart: "bob (192.0.2.31)". A design
 * without such names is returned as it is.
 */
export const withDistinctNames = memoize((index: DesignIndex): Design => {
  const namesakes = [...index.catalog.values()]
    .filter(isNamedAlone)
    .flatMap((type) => [...groupBy(index.all(type), ({ name }) => name).values()])
    .filter((alike) => alike.length > 1 && alike[0].name !== '');
  const renamed = namesakes.flatMap((alike) => {
    const marks = marksOf(alike, index);
    return alike.flatMap((element, at) => rename(element, `${element.name} (${String(marks[at])})`, index));
  });
  return putElements(index.design, renamed);
});

/** True for a type that messages name without a parent. Places are left out, because a rule compares their names. */
function isNamedAlone({ type, parents, isDescriptive }: ElementType): boolean {
  return (
    !isDescriptive && type !== Site.type && type !== FailureDomain.type && parents.every((one) => one === 'siteId')
  );
}

/** The first property in which all the elements differ, or else their order. */
function marksOf(alike: readonly ElementBase[], index: DesignIndex): readonly unknown[] {
  const valuesOf = (field: string): unknown[] => alike.map((element) => fieldValue(element, field));
  const candidates = [
    ...['hostName', 'clusterName', 'resourceName', 'cidr', 'ip'].map(valuesOf),
    alike.map(({ id }) => index.by(Address, 'serverId', id)[0]?.ip),
  ];
  return (
    candidates.find((marks) => marks.every(Boolean) && new Set(marks).size === marks.length) ??
    alike.map((_, at) => `no. ${at + 1}`)
  );
}

/** The element with another name, and those that are named after it, such as "r0 on bob". */
function rename(element: ElementBase, name: string, index: DesignIndex): readonly ElementBase[] {
  const derived = index.referrers(element.id).flatMap(({ element: other, path }) => {
    if (index.catalog.get(other.type)?.namedAfter === path[0]) return withName(other, name);
    const next = derivedName(other.name, new Map([[element.name, name]]), new Map());
    return other.name.endsWith(` on ${element.name}`) ? withName(other, next) : [];
  });
  return [withName(element, name), ...derived];
}

const variantsOf = memoize((_element: ElementBase) => new Map<string, ElementBase>());

/** The same object each time, so that the findings of its group stay cached. */
function withName(element: ElementBase, name: string): ElementBase {
  const variant = variantsOf(element).get(name) ?? { ...element, name };
  variantsOf(element).set(name, variant);
  return variant;
}

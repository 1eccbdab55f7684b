import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { Box, Service, Tier } from '../elements/index.ts';

/** An element that can have dependencies, and on which others can depend. */
export type Dependent = Service | Tier | Box;

export function isDependent(element: ElementBase | undefined): element is Dependent {
  return isA(Service, element) || isA(Tier, element) || isA(Box, element);
}

export const dependentsIn = memoize((index: DesignIndex): readonly Dependent[] => [
  ...index.all(Box),
  ...index.all(Tier),
  ...index.all(Service),
]);

function resolve(ids: readonly ElementId[], index: DesignIndex): Dependent[] {
  return [...new Set(ids)].map((id) => index.get(id)).filter(isDependent);
}

/** The dependencies that the element itself lists. */
export function statedDependenciesOf({ id, callsIds = [] }: Dependent, index: DesignIndex): Dependent[] {
  return resolve(callsIds, index).filter((one) => one.id !== id);
}

/** What must work for the element to work: its own dependencies and those of its tiers. */
export function dependenciesOf(element: Dependent, index: DesignIndex): Dependent[] {
  return [...new Set([element, ...tiersOf(element, index)].flatMap((one) => statedDependenciesOf(one, index)))];
}

/** The elements that list this one as a dependency. */
export function directUsersOf({ id }: ElementBase, index: DesignIndex): Dependent[] {
  return [...index.by(Box, 'callsIds', id), ...index.by(Tier, 'callsIds', id), ...index.by(Service, 'callsIds', id)];
}

export function tiersOf({ id }: ElementBase, index: DesignIndex): readonly Tier[] {
  return index.by(Tier, 'memberIds', id);
}

/** The members of a tier. A service or a box stands for itself. */
export function membersOf(element: Dependent, index: DesignIndex): readonly (Service | Box)[] {
  if (!isA(Tier, element)) return [element];
  return resolve(element.memberIds, index).filter((one) => one.type !== 'tier');
}

/** The number of members that must work. */
export function neededMembers({ needs, count = 1, memberIds }: Tier): number {
  return { one: 1, majority: Math.floor(new Set(memberIds).size / 2) + 1, count }[needs];
}

/** "needs 2 of 3". */
export function describeNeed(tier: Tier): string {
  return `needs ${neededMembers(tier)} of ${new Set(tier.memberIds).size}`;
}

/** The element and everything that it can rely on, directly or through others. It includes all members of tiers. */
export function withRequired(element: Dependent, index: DesignIndex): ReadonlySet<Dependent> {
  const needed = new Set([element]);
  // The loop also visits the elements that it adds.
  for (const one of needed) {
    for (const other of [...dependenciesOf(one, index), ...membersOf(one, index)]) needed.add(other);
  }
  return needed;
}

/** True for a box at which chains of dependencies start, usually the users. */
export function isEntryPoint(element: ElementBase, index: DesignIndex): boolean {
  if (!isA(Box, element) || statedDependenciesOf(element, index).length === 0) return false;
  return element.icon === 'users' || directUsersOf(element, index).length + tiersOf(element, index).length === 0;
}

/** The text on the line of a dependency. Empty if there is none. */
export function dependencyLabel({ callLabels = [] }: Dependent, id: ElementId): string {
  return callLabels.find(({ targetId }) => targetId === id)?.label ?? '';
}

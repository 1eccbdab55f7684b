import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import {
  dependenciesOf,
  dependentsIn,
  directUsersOf,
  membersOf,
  neededMembers,
  tiersOf,
  type Dependent,
} from '../model/services/dependencies.ts';
import { Tier, type Box, type Service } from '../model/elements/index.ts';

/** Why an element does not work. Following `dependency` ends at another cause, or at an element that works but is out of reach. */
export type Outage =
  | { readonly cause: 'itself' | 'members' }
  | { readonly cause: 'dependency'; readonly dependency: Dependent };

export type Outages = ReadonlyMap<ElementId, Outage>;

/** True if a network partition separates two services or boxes. */
export type SeparationTest = (a: Service | Box, b: Service | Box) => boolean;

/** Spreads outages from their causes to what depends on them. Elements that depend on each other therefore work until one of them fails. */
export function spreadOutages(
  index: DesignIndex,
  worksByItself: (element: Dependent) => boolean,
  areSeparated?: SeparationTest,
): Outages {
  const [outages, queue] = [new Map<ElementId, Outage>(), [] as Dependent[]];
  const add = (element: Dependent, outage: Outage): void => {
    if (outages.has(element.id)) return;
    outages.set(element.id, outage);
    queue.push(element);
  };
  const checkTier = (tier: Tier): void => {
    const working = membersOf(tier, index).filter(({ id }) => !outages.has(id));
    if (working.length < neededMembers(tier)) add(tier, { cause: 'members' });
  };
  for (const element of dependentsIn(index)) if (!worksByItself(element)) add(element, { cause: 'itself' });
  index.all(Tier).forEach(checkTier);
  const working = (element: Dependent): (Service | Box)[] =>
    membersOf(element, index).filter(({ id }) => !outages.has(id));
  const checkReach = (element: Service | Box): void => {
    const reached = (target: Dependent): number =>
      working(target).filter((one) => !areSeparated?.(element, one)).length;
    // A member with a quorum can answer by itself. Otherwise each needed member has to be reached.
    const isServedBy = (target: Dependent): boolean =>
      reached(target) >= (isA(Tier, target) && target.needs === 'count' ? neededMembers(target) : 1);
    const dependency = dependenciesOf(element, index).find((target) => !isServedBy(target));
    if (dependency) add(element, { cause: 'dependency', dependency });
    if (tiersOf(element, index).some((tier) => tier.needs === 'majority' && reached(tier) < neededMembers(tier)))
      add(element, { cause: 'members' });
  };
  for (let done = 0; ;) {
    for (let dependency = queue[done]; dependency; dependency = queue[(done += 1)]) {
      for (const user of directUsersOf(dependency, index)) {
        for (const one of [user, ...membersOf(user, index)]) add(one, { cause: 'dependency', dependency });
      }
      tiersOf(dependency, index).forEach(checkTier);
    }
    if (areSeparated) for (const element of dependentsIn(index)) if (!isA(Tier, element)) checkReach(element);
    if (done === queue.length) return outages;
  }
}

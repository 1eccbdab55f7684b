import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { EventDescription } from '#core/simulation/behavior.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import {
  dependenciesOf,
  dependentsIn,
  directUsersOf,
  isEntryPoint,
  membersOf,
  neededMembers,
  tiersOf,
  type Dependent,
} from '../model/services/dependencies.ts';
import { Box, Tier } from '../model/elements/index.ts';
import { outagesOf } from './availability.ts';

type State = Pick<ViewContext, 'index' | 'managed' | 'simulation' | 'offerOf'>;

/** Describes the tiers, whether the users are served, and what is unavailable because of a dependency.  */
export function describeDependencies(state: State): readonly EventDescription[] {
  const { index } = state;
  const linked = dependentsIn(index).filter((one) => isA(Tier, one) || dependenciesOf(one, index).length > 0);
  const idle = index
    .all(Box)
    .filter(
      (box) =>
        state.simulation.failed.has(box.id) &&
        !isEntryPoint(box, index) &&
        directUsersOf(box, index).length + tiersOf(box, index).length === 0,
    );
  const hints = idle.map(({ name }): EventDescription => ({
    elementIds: [],
    text: `Nothing depends on ${name}.`,
    why: 'Plain arrows are not simulated.',
    mood: 'neutral',
  }));
  if (linked.length === 0) return hints;
  const outages = outagesOf(state);
  const say = (elements: readonly Dependent[], text: string): EventDescription => {
    const works = elements.every(({ id }) => !outages.has(id));
    return { elementIds: elements.map(({ id }) => id), text, why: '', mood: works ? 'good' : 'bad' };
  };
  const tiers = index.all(Tier).filter(({ id }) => outages.get(id)?.cause !== 'dependency');
  const entries = linked.filter((one) => isEntryPoint(one, index));
  const blocked = groupBy(
    linked.filter((one) => !entries.includes(one)),
    (one) => pathFrom(one, state)[0],
  );
  return [
    ...index
      .all(Box)
      .flatMap((box) => (outages.get(box.id)?.cause === 'itself' ? say([box], `${box.name} is down.`) : [])),
    ...hints,
    ...tiers.map((tier) => {
      const members = membersOf(tier, index);
      const count = `${members.filter(({ id }) => !outages.has(id)).length} of ${members.length} members`;
      const is = outages.has(tier.id) ? 'is unavailable' : 'works';
      return say([tier], `${tier.name} ${is} with ${count}; it needs ${neededMembers(tier)}.`);
    }),
    ...[...blocked].flatMap(([cause, alike]) => {
      const names = [...new Set(alike.map(({ name }) => name))];
      return cause ? say(alike, `${joinNames(names)} cannot work without ${cause.name}.`) : [];
    }),
    ...entries.flatMap((entry) => {
      const path = pathFrom(entry, state).map(({ name }) => name);
      if (path.length > 0)
        return say([entry], `No service for ${entry.name}. The broken path is ${[entry.name, ...path].join(' → ')}.`);
      return outages.has(entry.id) ? [] : say([entry], `Everything needed by ${entry.name} works.`);
    }),
  ];
}

/** The sentences about tiers and dependencies that an event has changed. The failure of a box is logged as the event itself. */
export function describeDependencyChanges(before: State, after: State): readonly EventDescription[] {
  const known = new Set(describeDependencies(before).map(({ text }) => text));
  return describeDependencies(after).filter(
    ({ text, elementIds }) => !known.has(text) && !elementIds.some((id) => after.simulation.failed.has(id)),
  );
}

/** The dependencies through which an outage has reached an element, nearest first. */
function pathFrom({ id }: Dependent, state: State): Dependent[] {
  const [outages, path] = [outagesOf(state), [] as Dependent[]];
  for (let at = outages.get(id); at?.cause === 'dependency'; at = outages.get(at.dependency.id))
    path.push(at.dependency);
  return path;
}

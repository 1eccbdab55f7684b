import type { EventDescription, Reaction, SimulationContext } from '#core/simulation/behavior.ts';
import { Resource, RemoteCopy } from '../model/elements.ts';
import { storageUnder } from '../model/storageUnder.ts';
import { primariesOf } from './primaries.ts';
import { isLinked } from '#kinds/common/index.ts';
import { drbdFacts } from './facts.ts';
import type { ElementId, ElementBase } from '#core/model/element.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import type { Placement, SimulationState } from '#core/model/simulationState.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { workloadAt } from '../model/remoteCopies.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { DrbdFacts } from './facts.ts';

type State = Pick<SimulationContext, 'index' | 'simulation'>;

function isUp({ id: copyId, serverId, disks }: RemoteCopy, { simulation: { failed, effects } }: State): boolean {
  return (
    !effects['prevents-start'].has(copyId) && ![serverId, ...disks.flatMap(storageUnder)].some((id) => failed.has(id))
  );
}

/** True if an operator has promoted the copy, and it works. */
export function isServing(copy: RemoteCopy, state: State): boolean {
  return state.simulation.failed.has(copy.id) && isUp(copy, state);
}

export function isReceiving(copy: RemoteCopy, state: State): boolean {
  const { index, simulation } = state;
  const resource = index.find(Resource, copy.resourceId);
  if (!resource || !isUp(copy, state)) return false;
  const networkIds = resource.networkIds.slice(0, 1);
  return primariesOf(resource, simulation).some((id) =>
    isLinked({ between: [id, copy.serverId], networkIds }, index, simulation),
  );
}

/** True if production has written without the copy, which then lacks more than its usual lag. */
export function isBehind({ id }: ElementBase, { simulation }: State): boolean {
  return drbdFacts(simulation)?.behindIds?.includes(id) === true;
}

/** One takeover promotes all copies on its server, and needs their clusters to be off. */
export function spreadTakeover(element: ElementBase, index: DesignIndex): readonly ElementId[] {
  if (!isA(RemoteCopy, element)) return [];
  return [
    ...diskfulReplicas(element.resourceId, index).map(({ serverId }) => serverId),
    ...index.by(RemoteCopy, 'serverId', element.serverId).map(({ id }) => id),
  ];
}

/** Adds what the takeover script has started to the placements. */
export function withTakeovers(
  placements: SimulationState['placements'],
  context: SimulationContext,
): SimulationState['placements'] {
  const serving = groupBy(
    context.index.all(RemoteCopy).filter((copy) => isServing(copy, context)),
    ({ serverId }) => serverId,
  );
  const taken = [...serving].flatMap(([takenOverBy, copies]) =>
    workloadAt(copies, context).started.map(({ id }): [string, Placement] => [
      id,
      { startedOn: [], promotedOn: [], takenOverBy },
    ]),
  );
  return taken.length === 0 ? placements : new Map([...placements, ...taken]);
}

/** Records which copies are behind, and logs the changes. */
export function concludeCopies(facts: unknown, context: SimulationContext): Reaction {
  const { index, simulation, event } = context;
  const [behindIds, steps] = [[] as ElementId[], [] as EventDescription[]];
  for (const copy of index.all(RemoteCopy)) {
    const [resource, host, was] = [
      index.find(Resource, copy.resourceId),
      formatName(index, copy.serverId),
      isBehind(copy, context),
    ];
    const is = resource && primariesOf(resource, simulation).length > 0 ? !isReceiving(copy, context) : was;
    const say = (text: string, why: string, mood: EventDescription['mood']): unknown =>
      steps.push({ elementIds: [copy.id], text, why, mood });
    if (is) behindIds.push(copy.id);
    if (is && !was)
      say(
        `The remote copy on ${host} falls behind.`,
        'Writes can pause until DRBD drops the connection, and continue without it.',
        'bad',
      );
    if (was && !is)
      say(`The remote copy on ${host} catches up.`, 'It cannot take over until the resynchronization ends.', 'good');
    if (event?.type === 'recover' && event.elementId === copy.id) {
      const isBack = resource && primariesOf(resource, simulation).length > 0;
      say(
        `An operator stops the services on ${host}.`,
        isBack ? 'Production has taken its data.' : 'Production is still down, so they run nowhere.',
        isBack ? 'good' : 'bad',
      );
    }
    if (event?.type === 'take-over' && event.elementId === copy.id && isServing(copy, context)) {
      const lost = is ? 'All writes since it fell behind are lost.' : 'The writes within its lag are lost.';
      say(`An operator promotes ${host} for ${resource?.name}, and redirects the clients.`, lost, is ? 'bad' : 'good');
    }
  }
  return { facts: steps.length === 0 ? facts : { ...(facts as DrbdFacts), behindIds }, steps };
}

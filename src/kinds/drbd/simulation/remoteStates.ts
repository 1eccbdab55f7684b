import type { EventDescription, Reaction, SimulationContext } from '#core/simulation/behavior.ts';
import { Resource, RemoteCopy } from '../model/elements.ts';
import { primariesOf } from './primaries.ts';
import { activeHosts, isLinked, Mount, riskOfTakeover, Service } from '#kinds/common/index.ts';
import { drbdFacts } from './facts.ts';
import type { ElementId, ElementBase } from '#core/model/element.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import type { Placement, SimulationState } from '#core/model/simulationState.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { partsOfCopy, remoteCopiesOf, workloadAt } from '../model/remoteCopies.ts';
import { formatAllNames, formatName, joinNames } from '#core/rules/formatNames.ts';
import type { DrbdFacts, Takeover } from './facts.ts';
import { diskful, logEvent, replicaOn, serverName, updateReplica, type ResourceContext } from './resourceContext.ts';
import { storageUnder } from '../model/storageUnder.ts';

type State = Pick<SimulationContext, 'index' | 'simulation'>;

function isUp(copy: RemoteCopy, { simulation: { failed, effects } }: State): boolean {
  return !effects['prevents-start'].has(copy.id) && !partsOfCopy(copy).some((id) => failed.has(id));
}

/** True if an operator has promoted the copy, and it works. */
export function isServing(copy: RemoteCopy, state: State): boolean {
  return state.simulation.failed.has(copy.id) && isUp(copy, state);
}

export function isReceiving(copy: RemoteCopy, state: State): boolean {
  const { index, simulation } = state;
  const resource = index.find(Resource, copy.resourceId);
  return resource !== undefined && primariesOf(resource, simulation).some((id) => reaches(copy, resource, id, state));
}

function reaches(copy: RemoteCopy, { networkIds }: Resource, serverId: ElementId, state: State): boolean {
  const link = { between: [serverId, copy.serverId], networkIds: networkIds.slice(0, 1) } as const;
  return isUp(copy, state) && isLinked(link, state.index, state.simulation);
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

/** What the operator does before the cluster reacts: stop production for a takeover, or stop the copy and hand its data back. */
export function switchSites(scene: ResourceContext): void {
  const { context, resource } = scene;
  const facts = drbdFacts(context.simulation);
  // Only the first reaction to an event acts.
  if (!facts || facts.at === context.at) return;
  for (const copy of remoteCopiesOf(resource.id, context.index)) {
    const was = facts.takeovers?.[copy.id];
    const isTakenOver = context.simulation.failed.has(copy.id);
    if (isTakenOver && !was && context.event?.elementId === copy.id) {
      const serverIds = diskful(scene).map(({ serverId }) => serverId);
      const text = `An operator makes sure that ${formatAllNames(context.index, serverIds)} stay off.`;
      logEvent(scene, { text, why: '', mood: 'neutral' }, serverIds);
    }
    if (!isTakenOver && was && was !== 'idle') handBack(scene, copy, was === 'serving');
  }
}

function handBack(scene: ResourceContext, copy: RemoteCopy, isRunning: boolean): void {
  const { context, resource, name } = scene;
  const { failed } = context.simulation;
  const host = serverName(scene, copy.serverId);
  const say = (text: string, why: string, mood: EventDescription['mood'], serverId = copy.serverId): void =>
    logEvent(scene, { text, why, mood }, [serverId]);
  if (isRunning) say(`An operator stops the services on ${host}, and demotes it for ${name}.`, '', 'neutral');
  const targetIds = diskful(scene)
    .filter(({ serverId, disks }) => ![serverId, ...disks.flatMap(storageUnder)].some((id) => failed.has(id)))
    .map(({ serverId }) => serverId)
    .filter((id) => reaches(copy, resource, id, context));
  if (targetIds.length === 0)
    return say(`The writes to ${name} on ${host} are lost.`, 'No replica in production can receive them.', 'bad');
  const known = new Set(diskful(scene).flatMap(({ serverId }) => replicaOn(scene, serverId).generations));
  const generations = [...[...known].sort((a, b) => a - b), scene.nextGeneration()];
  for (const id of targetIds) {
    updateReplica(scene, id, { disk: 'UpToDate', generations });
    say(`${serverName(scene, id)} resyncs ${name} from ${host}.`, 'It discards what that server lacks.', 'good', id);
  }
  scene.facts = { ...scene.facts, splitBrain: [] };
}

/** Records which copies are behind and which have taken over, and logs the changes. */
export function concludeCopies(facts: unknown, context: SimulationContext): Reaction {
  const { index, simulation } = context;
  const copies = index.all(RemoteCopy);
  if (copies.length === 0) return { facts, steps: [] };
  const [behindIds, steps] = [[] as ElementId[], [] as EventDescription[]];
  const takeovers: Record<ElementId, Takeover> = {};
  const [started, stopped] = [new Set<ElementId>(), new Set<ElementId>()];
  for (const copy of copies) {
    const resource = index.find(Resource, copy.resourceId);
    if (!resource) continue;
    const [host, wasBehind] = [formatName(index, copy.serverId), isBehind(copy, context)];
    const was = drbdFacts(simulation)?.takeovers?.[copy.id];
    const say = (text: string, why: string, mood: EventDescription['mood']): unknown =>
      steps.push({ elementIds: [copy.id], text, why, mood });
    if (!simulation.failed.has(copy.id)) {
      // The way back leaves the copy with nothing to catch up on.
      const lacked = wasBehind && (was ?? 'idle') === 'idle';
      const lacks = primariesOf(resource, simulation).length > 0 ? !isReceiving(copy, context) : lacked;
      if (lacks) behindIds.push(copy.id);
      if (lacks && !lacked)
        say(
          `The remote copy on ${host} falls behind.`,
          'Writes can pause until DRBD drops the connection, and continue without it.',
          'bad',
        );
      if (lacked && !lacks)
        say(`The remote copy on ${host} catches up.`, 'It cannot take over until the resynchronization ends.', 'good');
      continue;
    }
    if (wasBehind) behindIds.push(copy.id);
    const hasServed = was === 'serving' || was === 'stopped';
    const now = isUp(copy, context) ? 'serving' : hasServed ? 'stopped' : 'idle';
    takeovers[copy.id] = now;
    if (now === was) continue;
    if (now === 'idle') {
      const defect = simulation.effects['prevents-start'].get(copy.id);
      say(`${host} cannot be promoted for ${resource.name}.`, defect ?? 'Its server or a disk is down.', 'bad');
    } else if (now === 'stopped') stopped.add(copy.serverId);
    else {
      started.add(copy.serverId);
      const risk = riskOfTakeover(copy, resource, context);
      const unknown = wasBehind
        ? 'All writes since it fell behind are lost.'
        : risk && `An unknown amount of data is lost. ${risk}`;
      if (hasServed) say(`An operator promotes ${host} for ${resource.name} again.`, '', 'good');
      else
        say(
          `An operator promotes ${host} for ${resource.name}, and redirects the clients.`,
          unknown ?? 'The writes within its lag are lost.',
          unknown ? 'bad' : 'good',
        );
    }
  }
  return {
    facts: { ...(facts as DrbdFacts), behindIds, takeovers },
    steps: [
      ...steps,
      ...[...new Set([...started, ...stopped])].flatMap((id) => describeWorkload(id, stopped.has(id), context)),
    ],
  };
}

/** What the takeover script has started on a server, or what has stopped there. */
function describeWorkload(serverId: ElementId, hasStopped: boolean, context: SimulationContext): EventDescription[] {
  const { index } = context;
  const host = formatName(index, serverId);
  const all = workloadAt(index.by(RemoteCopy, 'serverId', serverId), context).started.flatMap(
    ({ elementIds, title, isAuxiliary }) => {
      const element = index.find(Mount, elementIds[0]) ?? index.find(Service, elementIds[0]);
      return element && !isAuxiliary
        ? { element, elementIds, title, runs: activeHosts(element, context).includes(serverId) }
        : [];
    },
  );
  if (!hasStopped) {
    return all
      .filter(({ runs }) => runs)
      .map(({ element, elementIds, title }) => ({
        elementIds: [...elementIds, serverId],
        text: `${title} ${isA(Mount, element) ? 'is mounted' : 'starts'} on ${host}.`,
        why: '',
        mood: 'good',
      }));
  }
  const down = all.filter(({ runs }) => !runs);
  const titles = down.length === 0 ? [`The remote copy on ${host}`] : down.map(({ title }) => title);
  return [
    {
      elementIds: [...down.flatMap(({ elementIds }) => elementIds), serverId],
      text: `${joinNames(titles)} ${titles.length > 1 ? 'are' : 'is'} down.`,
      why: `${host} or its disk has failed, and production stays off after the takeover.`,
      mood: 'bad',
    },
  ];
}

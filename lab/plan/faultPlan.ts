import type { ElementBase, ElementId } from '../../src/core/model/element.ts';
import { placementOf, type SimulationState } from '../../src/core/model/simulationState.ts';
import { resolveOffers } from '../../src/core/storage/resolveOffers.ts';
import { engine } from '../../src/engine/engine.ts';
import { Cluster } from '../../src/kinds/cluster/index.ts';
import { clusterState } from '../../src/kinds/cluster/simulation/facts.ts';
import { Network, Server, Service } from '../../src/kinds/common/index.ts';
import { Resource } from '../../src/kinds/drbd/index.ts';
import { Brick } from '../../src/kinds/gluster/index.ts';
import type { LabPlan, WriterPlan } from './planLab.ts';

/**
 * The servers and networks that fail, one at a time: the active server, then one part of the storage. That is the
 * replication link, a GlusterFS server or a storage network.
 */
export function faultsOf({ analysis: { index, simulation }, writers }: LabPlan): readonly ElementBase[] {
  // The mail test proves nothing unless IMAP has to fail over.
  const activeId =
    index.all(Service).find(({ role }) => role === 'imap')?.serverId ??
    writers.flatMap(({ managedId }) => placementOf(simulation, managedId).startedOn)[0];
  const storage =
    index.find(Network, index.all(Resource)[0]?.networkIds[0]) ??
    index.find(Server, index.all(Brick)[0]?.serverId) ??
    index.all(Network).find(({ purpose }) => purpose === 'storage');
  return [...new Set([index.find(Server, activeId), storage])].filter((element) => element !== undefined);
}

/**
 * The states that the simulation allows after a failure. There is one, unless two DRBD primaries lose their link. The
 * simulation then shows one loser of their race and reports that it can be either, so the opposite outcome is allowed too.
 */
export function outcomesOf(
  { analysis }: LabPlan,
  before: SimulationState,
  elementId: ElementId,
  at: number,
): readonly SimulationState[] {
  const fail = (state: SimulationState, id: ElementId): SimulationState =>
    analysis.follow(state, { type: 'fail', elementId: id }, at);
  const after = fail(before, elementId);
  const racing = analysis.index
    .all(Resource)
    .filter(({ mode, networkIds }) => mode === 'dual-primary' && networkIds.includes(elementId))
    .flatMap(({ id }) => analysis.managed.filter(({ elementIds }) => elementIds.includes(id)))
    .flatMap(({ id }) => placementOf(before, id).promotedOn);
  if (!racing.some((serverId) => after.fenced.has(serverId))) return [after];
  const winners = [...new Set(racing)].filter((serverId) => !after.fenced.has(serverId));
  return [after, ...winners.map((serverId) => fail(fail(before, serverId), elementId))];
}

/** The servers that a fence device has powered off. `fenced` of the simulation lacks those that had already failed. */
export function fencedIn({ analysis: { index } }: LabPlan, state: SimulationState): ReadonlySet<ElementId> {
  return new Set([...state.fenced, ...index.all(Cluster).flatMap(({ id }) => clusterState(state, id)?.off ?? [])]);
}

/** Writes succeed if the virtual IP address runs on a server that can write to the storage of the mount. */
export function isWritable({ analysis: { index } }: LabPlan, writer: WriterPlan, state: SimulationState): boolean {
  const offers = resolveOffers(index, engine.layers, state);
  return placementOf(state, writer.managedId).startedOn.some(
    (serverId) => offers.offerOf(writer.mount.sourceId, serverId).access === 'read-write',
  );
}

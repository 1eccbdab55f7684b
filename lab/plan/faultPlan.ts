import type { ElementBase, ElementId } from '../../src/core/model/element.ts';
import { placementOf, type ScenarioEvent } from '../../src/core/model/simulationState.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { engine } from '../../src/engine/engine.ts';
import { Cluster } from '../../src/kinds/cluster/index.ts';
import { clusterState } from '../../src/kinds/cluster/simulation/facts.ts';
import { Network, Server } from '../../src/kinds/common/index.ts';
import { Resource } from '../../src/kinds/drbd/index.ts';
import { Brick } from '../../src/kinds/gluster/index.ts';
import type { LabPlan, WriterPlan } from './planLab.ts';
import { mainService } from './updatePlan.ts';

/**
 * The servers and networks that fail, one at a time: the active server, then one part of the storage. That is the
 * replication link, a GlusterFS server or a storage network.
 */
export function faultsOf(plan: LabPlan): readonly ElementBase[] {
  const { writers } = plan;
  const { index, simulation } = plan.analysis;
  const activeId =
    mainService(plan)?.serverId ?? writers.flatMap(({ managedId }) => placementOf(simulation, managedId).startedOn)[0];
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
export function outcomesOf(before: Analysis, elementId: ElementId): readonly Analysis[] {
  const fail = (state: Analysis, id: ElementId): Analysis => afterEvent(state, { type: 'fail', elementId: id });
  const after = fail(before, elementId);
  const { fenced } = after.simulation;
  const racing = before.index
    .all(Resource)
    .filter(({ mode, networkIds }) => mode === 'dual-primary' && networkIds.includes(elementId))
    .flatMap(({ id }) => before.managed.filter(({ elementIds }) => elementIds.includes(id)))
    .flatMap(({ id }) => placementOf(before.simulation, id).promotedOn);
  if (!racing.some((serverId) => fenced.has(serverId))) return [after];
  const winners = [...new Set(racing)].filter((serverId) => !fenced.has(serverId));
  return [after, ...winners.map((serverId) => fail(fail(before, serverId), elementId))];
}

export function afterEvent({ design, events }: Analysis, event: ScenarioEvent): Analysis {
  return engine.analyze(design, [...events, event]);
}

/** The servers that a fence device has powered off. `fenced` of the simulation lacks those that had already failed. */
export function fencedIn({ index, simulation: state }: Analysis): ReadonlySet<ElementId> {
  return new Set([...state.fenced, ...index.all(Cluster).flatMap(({ id }) => clusterState(state, id)?.off ?? [])]);
}

/** Writes succeed if the virtual IP address runs on a server that can write to the storage of the mount. */
export function isWritable(writer: WriterPlan, { simulation, offers }: Analysis): boolean {
  return placementOf(simulation, writer.managedId).startedOn.some(
    (serverId) => offers.offerOf(writer.mount.sourceId, serverId).access === 'read-write',
  );
}

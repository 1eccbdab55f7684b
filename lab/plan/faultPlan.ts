import { hasDrillScript } from '../../src/bundle/runbook/printDrillScript.ts';
import { isA, type ElementBase, type ElementId } from '../../src/core/model/element.ts';
import { placementOf, type ScenarioEvent } from '../../src/core/model/simulationState.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { engine } from '../../src/engine/engine.ts';
import { Cluster, Member, QuorumDevice } from '../../src/kinds/cluster/index.ts';
import { clusterState } from '../../src/kinds/cluster/simulation/facts.ts';
import { Address, candidateServersOf, Network, Server } from '../../src/kinds/common/index.ts';
import { Replica, Resource } from '../../src/kinds/drbd/index.ts';
import { RemoteCopy } from '../../src/kinds/drbd/model/elements.ts';
import { Brick, Peer } from '../../src/kinds/gluster/index.ts';
import type { FaultName } from '../support/faultNames.ts';
import type { LabPlan, WriterPlan } from './planLab.ts';
import { mainService } from './updatePlan.ts';

/** A server that is shut down, killed or isolated, or a network that is cut. */
export interface Fault {
  readonly action: 'stop' | 'kill' | 'cut' | 'isolate';
  readonly element: ElementBase;
  /** What fails in the simulation, in order. */
  readonly failedIds: readonly ElementId[];
}

/**
 * The fault of a name, given where the resources run now. `storage` is the replication link, a GlusterFS server or a storage
 * network. Undefined if the design has no such part.
 */
export function faultOf(name: FaultName, plan: LabPlan, state: Analysis): Fault | undefined {
  const { index } = state;
  if (name === 'drill' && !hasDrillScript(plan.deployment)) return undefined;
  // The simulation does not know the procedure. Only with two nodes does it lead to the state after a failover.
  if (name === 'survivor' && index.all(Member).length !== 2) return undefined;
  const [activeId, standbyId] = serversOf(plan, state);
  const element =
    name === 'storage'
      ? (index.find(Network, index.all(Resource)[0]?.networkIds[0]) ??
        index.find(Server, index.all(Brick)[0]?.serverId) ??
        index.all(Network).find(({ purpose }) => purpose === 'storage'))
      : index.find(Server, name === 'standby' ? standbyId : activeId);
  if (!element) return undefined;
  if (name !== 'isolation') return { action: isA(Network, element) ? 'cut' : 'kill', element, failedIds: [element.id] };
  // The simulation settles after each event. With the replication link first, DRBD would outdate the peer before the cluster splits.
  const isReplication = ({ networkId }: Address): number =>
    Number(index.all(Resource).some(({ networkIds }) => networkIds.includes(networkId)));
  const addresses = index.by(Address, 'serverId', element.id).toSorted((a, b) => isReplication(a) - isReplication(b));
  return { action: 'isolate', element, failedIds: addresses.map(({ id }) => id) };
}

/** The server that runs the main service, or else the first virtual IP address, and then those that can take over. */
function serversOf(plan: LabPlan, { managed, simulation }: Analysis): readonly ElementId[] {
  const service = mainService(plan);
  const resource =
    managed.find(({ elementIds }) => service !== undefined && elementIds.includes(service.id)) ??
    managed.find(({ id }) => id === plan.writers[0]?.managedId);
  const running = resource ? placementOf(simulation, resource.id).startedOn : [];
  const candidates = service ? candidateServersOf(service) : (resource?.serverIds ?? []);
  return [...new Set([...candidates.filter((id) => running.includes(id)), ...candidates])];
}

/**
 * The states that the simulation allows after a failure. There is one, unless two DRBD primaries lose their link. The
 * simulation then shows one loser of their race and reports that it can be either, so the opposite outcome is allowed too.
 */
export function outcomesOf(before: Analysis, { element, failedIds }: Fault): readonly Analysis[] {
  const fail = (state: Analysis, id: ElementId): Analysis => afterEvent(state, { type: 'fail', elementId: id });
  const after = failedIds.reduce(fail, before);
  const { fenced } = after.simulation;
  const racing = before.index
    .all(Resource)
    .filter(({ mode, networkIds }) => mode === 'dual-primary' && networkIds.includes(element.id))
    .flatMap(({ id }) => before.managed.filter(({ elementIds }) => elementIds.includes(id)))
    .flatMap(({ id }) => placementOf(before.simulation, id).promotedOn);
  if (!racing.some((serverId) => fenced.has(serverId))) return [after];
  const winners = [...new Set(racing)].filter((serverId) => !fenced.has(serverId));
  return [after, ...winners.map((serverId) => fail(fail(before, serverId), element.id))];
}

export function afterEvent({ design, events }: Analysis, event: ScenarioEvent): Analysis {
  return engine.analyze(design, [...events, event]);
}

/** The state once the elements are back and the verification passes. A simulated GlusterFS heal ends with the next event, so the last is repeated. */
export function afterRecovery(before: Analysis, ids: readonly ElementId[]): Analysis {
  return [...ids, ...ids.slice(-1)].reduce(
    (state, elementId) => afterEvent(state, { type: 'recover', elementId }),
    before,
  );
}

export function afterReboot(before: Analysis, elementId: ElementId): Analysis {
  return afterRecovery(afterEvent(before, { type: 'fail', elementId }), [elementId]);
}

/** The servers that a fence device has powered off. `fenced` of the simulation lacks those that had already failed. */
export function fencedIn({ index, simulation: state }: Analysis): ReadonlySet<ElementId> {
  return new Set([...state.fenced, ...index.all(Cluster).flatMap(({ id }) => clusterState(state, id)?.off ?? [])]);
}

/** The answers of `80-verify.sh --health`, by their exit status. */
export const HEALTH_LEVELS = ['OK', 'WARNING', 'CRITICAL'] as const;

export type HealthLevel = (typeof HEALTH_LEVELS)[number];

/** The worst health that a running host should report. No other host notices the loss of one that is only a client. */
export function healthOf({ writers }: LabPlan, state: Analysis): HealthLevel {
  const { index, managed, simulation } = state;
  const isStopped = managed.some(({ id }) => {
    const { startedOn, promotedOn } = placementOf(simulation, id);
    return startedOn.length + promotedOn.length === 0;
  });
  const isBlocked = writers.some((one) => !simulation.failed.has(one.serverId ?? '') && !isWritable(one, state));
  if (isStopped || isBlocked) return 'CRITICAL';
  const partnerIds = new Set(
    [index.all(Member), index.all(QuorumDevice), index.all(Replica), index.all(RemoteCopy), index.all(Peer)].flatMap(
      (all) => all.map(({ serverId }) => serverId),
    ),
  );
  const isNoticed = (id: ElementId): boolean => {
    const element = index.get(id);
    const serverId = isA(Server, element) ? id : (element as { serverId?: ElementId } | undefined)?.serverId;
    return serverId === undefined || partnerIds.has(serverId) || !simulation.failed.has(serverId);
  };
  return [...simulation.failed].some(isNoticed) ? 'WARNING' : 'OK';
}

/** Writes succeed if the virtual IP address runs on a server that is connected to its network and can write to the storage. */
export function isWritable(writer: WriterPlan, { index, simulation, offers }: Analysis): boolean {
  const isCutOff = (serverId: ElementId): boolean =>
    index
      .by(Address, 'serverId', serverId)
      .some(({ id, networkId }) => networkId === writer.networkId && simulation.failed.has(id));
  const serverIds = writer.serverId ? [writer.serverId] : placementOf(simulation, writer.managedId ?? '').startedOn;
  return serverIds.some(
    (serverId) =>
      !simulation.failed.has(serverId) &&
      !isCutOff(serverId) &&
      offers.offerOf(writer.storageId, serverId).access === 'read-write',
  );
}

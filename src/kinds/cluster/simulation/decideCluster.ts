import type { ElementId } from '#core/model/element.ts';
import { placementOf, type Placement } from '#core/model/simulationState.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { EventDescription, SimulationContext } from '#core/simulation/behavior.ts';
import { DLM_ID } from '#kinds/common/index.ts';
import { Member, type Cluster } from '../model/elements.ts';
import { importedCibOf } from '../model/importedCib.ts';
import { quorumDeviceOf } from '../model/quorumDeviceOf.ts';
import { quorumOptions } from '../model/quorumOptions.ts';
import { arrangeUnits, type Unit } from '../model/units.ts';
import { describeMembership } from './describeMembership.ts';
import { describePlacement, wasUp } from './describePlacement.ts';
import { clusterState, type ClusterState } from './facts.ts';
import { resolveFenceRace, type FenceRace, type Outcome } from './fenceRace.ts';
import { blockStuck, fenceStuck } from './fenceStuck.ts';
import { findResets } from './findResets.ts';
import { findPartitions, serversOf, type Partition } from './partitions.ts';
import { placeUnits } from './placeUnits.ts';
import { countPartitions } from './quorum.ts';
import { describeRevoked, stillRevoked } from './storageFencing.ts';

export interface ClusterDecision {
  readonly state: ClusterState;
  readonly placements: ReadonlyMap<string, Placement>;
  readonly fence: readonly ElementId[];
  readonly steps: readonly EventDescription[];
}

/** Simulates how Corosync and Pacemaker respond to the current failures: membership, quorum, fencing and placement. */
export function decideCluster(cluster: Cluster, context: SimulationContext): ClusterDecision {
  const decision = decideRound(cluster, context);
  const { state, fence, steps } = decision;
  // Storage fencing powers off no server, so the simulator would not start another round. Run it here.
  if (fence.length > 0 || !state.running.some((id) => state.revoked?.has(id))) return decision;
  const { simulation } = context;
  const facts = { ...simulation.facts, cluster: { [cluster.id]: state } };
  const placements = new Map([...simulation.placements, ...decision.placements]);
  const revoked = new Map([...simulation.revoked, ...(state.revoked ?? [])]);
  const next = decideCluster(cluster, { ...context, simulation: { ...simulation, facts, placements, revoked } });
  return { ...next, steps: [...steps, ...next.steps] };
}

function decideRound(cluster: Cluster, context: SimulationContext): ClusterDecision {
  const { index, simulation, managed, offerOf } = context;
  const members = [...index.by(Member, 'clusterId', cluster.id)].sort((a, b) => a.nodeId - b.nodeId);
  const memberIds = serversOf(members);
  const before = clusterState(simulation, cluster.id);
  const excluded = stillRevoked(before, context);
  const partitions = findPartitions(
    cluster,
    members.filter(({ serverId }) => !excluded.has(serverId)),
    index,
    simulation,
  );
  const running = partitions.flatMap(serversOf);
  const { counts, ...poll } = countPartitions({ cluster, members, partitions, before, index, simulation });
  const quorate = partitions.filter((_, at) => counts[at]?.quorate === true || cluster.noQuorumPolicy === 'ignore');
  // A node that starts offline has left the cluster, and needs no fencing.
  const left = before?.off ?? memberIds.filter((id) => simulation.effects['starts-down'].has(id));
  const off = left.filter((serverId) => !running.includes(serverId));
  const unsure = before?.unclean ?? [];
  const contest = { cluster, quorate, memberIds, off, unclean: unsure, index, simulation, managed, offerOf };
  const { fenced, revoked, unclean, steps } = fenceAll(contest);
  const cutOff = [...revoked].filter(([id]) => running.includes(id));
  const block = blockStuck(contest, before?.blocked);
  const fewest = quorumOptions(cluster, index).twoNode ? 2 : 1;
  const backed = partitions.filter(({ length }, at) => counts[at]?.quorate && length >= fewest).flatMap(serversOf);
  const spared = running.filter((serverId) => !fenced.includes(serverId));
  const resets = findResets({ clusterId: cluster.id, running: spared, backed, unclean }, context);
  const suicides = cluster.noQuorumPolicy === 'suicide' ? outside(partitions, quorate).flatMap(serversOf) : [];
  const poweredOff = fenced.filter((id) => running.includes(id) && !revoked.has(id));
  const fence = [...poweredOff, ...suicides, ...resets.map((one) => one.serverId)];
  const isFencing = fence.length > 0 || cutOff.length > 0;
  const vote = describeVote(cluster, before, context);
  const units = arrangeUnits(managed, memberIds);
  const unlinked = new Map(isFencing ? before?.unlinked : []);
  const stalled = unclean.length > 0 ? running : partitions.filter((_, at) => !counts[at]?.quorate).flatMap(serversOf);
  const { placements, isBalanced } = isFencing
    ? { placements: keepPlacements(units, running, context), isBalanced: false }
    : placeAll(
        { cluster, units, memberIds, unlinked, partitions, quorate, frozen: unclean.length > 0, stalled },
        context,
      );
  const state: ClusterState = {
    running,
    partitions: partitions.map(serversOf),
    quorate: quorate.flatMap(serversOf),
    ...poll,
    off: [...off, ...fenced],
    ...(excluded.size + cutOff.length > 0 ? { revoked: new Map([...excluded, ...cutOff]) } : {}),
    unclean,
    blocked: block.blocked,
    ranBefore: isFencing ? units.filter((unit) => wasUp(unit, cluster, simulation)).map(({ id }) => id) : [],
    lacksVote: vote.lacksVote,
    ...((isBalanced || before?.hasBalanced) && { hasBalanced: true }),
    ...(importedCibOf(cluster) && { unlinked }),
  };
  const all = withBootElements(cluster, placements, state);
  if (context.isQuiet) return { state, placements: all, fence, steps: [] };
  const membership = describeMembership({ cluster, before, state, counts, partitions }, context);
  const logEntry = isFencing
    ? [...resets.map((one) => one.logEntry), ...cutOff.map(([id]) => describeRevoked(id, index))]
    : [...describePlacement({ cluster, units, placements, state }, context), ...describeStall(placements, context)];
  return {
    state,
    placements: all,
    fence,
    steps: [...vote.steps, ...membership, ...steps, ...block.steps, ...logEntry],
  };
}

/** Adds the placements of the imported mounts and services that have no managed resource, under the ids of their elements. */
function withBootElements(
  cluster: Cluster,
  placements: ReadonlyMap<string, Placement>,
  { unlinked, running }: ClusterState,
): ReadonlyMap<string, Placement> {
  const own = (importedCibOf(cluster)?.resources ?? []).flatMap((one) =>
    (one.form === 'primitive' ? (one.bootIds ?? []) : []).map(
      (id) => [id, within(unlinked?.get(one.id) ?? { startedOn: [], promotedOn: [] }, running)] as const,
    ),
  );
  return own.length === 0 ? placements : new Map([...placements, ...own]);
}

/** Fences lost members first. Members with a failed stop are fenced only when no lost member remains. */
function fenceAll(contest: FenceRace): Outcome {
  const lost = resolveFenceRace(contest);
  if (lost.fenced.length > 0) return lost;
  const { fenced, revoked, unclean, steps } = fenceStuck(contest);
  return { fenced, revoked, unclean: [...lost.unclean, ...unclean], steps: [...lost.steps, ...steps] };
}

function outside(all: readonly Partition[], some: readonly Partition[]): readonly Partition[] {
  return all.filter((partition) => !some.includes(partition));
}

/** Nothing moves while fencing is in progress. Only the resources on failed servers are removed. */
function keepPlacements(
  units: readonly Unit[],
  running: readonly ElementId[],
  { simulation }: SimulationContext,
): ReadonlyMap<string, Placement> {
  return new Map(
    units
      .flatMap((unit) => unit.resources)
      .map((resource) => [resource.id, within(placementOf(simulation, resource.id), running)]),
  );
}

interface Round {
  readonly cluster: Cluster;
  readonly units: readonly Unit[];
  readonly memberIds: readonly ElementId[];
  /** Receives the placements of the imported primitives that no element represents. */
  readonly unlinked: Map<string, Placement>;
  readonly partitions: readonly Partition[];
  readonly quorate: readonly Partition[];
  readonly frozen: boolean;
  /** Servers whose lock manager waits for quorum, or for a lost server to be fenced (dlm_controld(8)). */
  readonly stalled: readonly ElementId[];
}

interface Placed {
  readonly placements: ReadonlyMap<string, Placement>;
  readonly isBalanced?: boolean;
}

function placeAll(round: Round, context: SimulationContext): Placed {
  const parts = round.partitions.map((partition) => placePartition(partition, round, context));
  const merged = new Map<string, Placement>();
  for (const resource of round.units.flatMap((unit) => unit.resources)) {
    const placements = parts
      .map((part) => part.placements.get(resource.id))
      .filter((placement) => placement !== undefined);
    const apart = placements.filter(({ startedOn }) => startedOn.length > 0).length > 1;
    const startedOn = placements.flatMap((placement) => placement.startedOn);
    const stalledOn = resource.id === DLM_ID ? startedOn.filter((id) => round.stalled.includes(id)) : [];
    merged.set(resource.id, {
      startedOn,
      promotedOn: placements.flatMap(({ promotedOn }) => promotedOn),
      ...(apart ? { apart } : {}),
      ...(stalledOn.length > 0 ? { stalledOn } : {}),
    });
  }
  return { placements: merged, isBalanced: parts.some(({ isBalanced }) => isBalanced) };
}

/** A quorate partition places all resources. Otherwise `no-quorum-policy` decides (Pacemaker Explained). */
function placePartition(partition: Partition, round: Round, context: SimulationContext): Placed {
  const { cluster, units, quorate, frozen } = round;
  const serverIds = serversOf(partition);
  const { index, simulation } = context;
  if (quorate.includes(partition)) {
    const isStart = context.event === undefined;
    const placed = placeUnits({
      cluster,
      index,
      simulation,
      units,
      memberIds: round.memberIds,
      serverIds,
      frozen,
      isStart,
    });
    for (const [id, placement] of placed.unlinked) round.unlinked.set(id, placement);
    return { placements: placed.managed, isBalanced: placed.isBalanced };
  }
  if (cluster.noQuorumPolicy === 'freeze') return { placements: keepPlacements(units, serverIds, context) };
  if (cluster.noQuorumPolicy !== 'demote') return { placements: new Map() };
  const promotedUnits = new Set(units.filter((unit) => unit.type === 'promotable').map((unit) => unit.id));
  const kept = units.filter((unit) => !unit.needs.some((need) => promotedUnits.has(need.unitId)));
  const placements = keepPlacements(kept, serverIds, context);
  return { placements: new Map([...placements].map(([id, { startedOn }]) => [id, { startedOn, promotedOn: [] }])) };
}

function within({ startedOn, promotedOn }: Placement, serverIds: readonly ElementId[]): Placement {
  return {
    startedOn: startedOn.filter((id) => serverIds.includes(id)),
    promotedOn: promotedOn.filter((id) => serverIds.includes(id)),
  };
}

/**
 * Logs where the lock manager blocks and resumes. While it is blocked it grants no locks, so all users of a cluster filesystem
 * hang (dlm_controld(8), fencing and quorum).
 */
function describeStall(
  placements: ReadonlyMap<string, Placement>,
  { index, simulation }: SimulationContext,
): readonly EventDescription[] {
  const before = placementOf(simulation, DLM_ID).stalledOn ?? [];
  const { stalledOn = [], startedOn = [] } = placements.get(DLM_ID) ?? {};
  const say = (
    serverIds: readonly ElementId[],
    what: string,
    logEntry: Pick<EventDescription, 'why' | 'mood'>,
  ): readonly EventDescription[] => {
    if (serverIds.length === 0) return [];
    const names = joinNames(serverIds.map((id) => index.get(id)?.name ?? id));
    return [{ elementIds: serverIds, text: `Cluster filesystems on ${names} ${what}.`, ...logEntry }];
  };
  const waits = stalledOn.filter((id) => !before.includes(id));
  const goesOn = before.filter((id) => startedOn.includes(id) && !stalledOn.includes(id));
  return [
    ...say(waits, 'are blocked', {
      why: 'The lock manager waits until the failed nodes are fenced and the cluster has quorum.',
      mood: 'bad',
    }),
    ...say(goesOn, 'resume', { why: 'The lock manager is no longer waiting for any node.', mood: 'good' }),
  ];
}

/** Logs the loss and return of the quorum device. The loss has no effect until the next failure. */
function describeVote(
  cluster: Cluster,
  before: ClusterState | undefined,
  { index, simulation }: SimulationContext,
): { readonly lacksVote: boolean; readonly steps: readonly EventDescription[] } {
  const device = quorumDeviceOf(cluster.id, index);
  const lacksVote = device !== undefined && [device.id, device.serverId].some((id) => simulation.failed.has(id));
  if (!device || !before || before.lacksVote === lacksVote) return { lacksVote, steps: [] };
  const elementIds = [device.id, cluster.id];
  const step: EventDescription = lacksVote
    ? {
        elementIds,
        text: `${cluster.name} has lost the vote of ${device.name}.`,
        why: 'Until it recovers, the nodes need a majority without its vote.',
        mood: 'bad',
      }
    : { elementIds, text: `${device.name} resumes voting in ${cluster.name}.`, why: '', mood: 'good' };
  return { lacksVote, steps: [step] };
}

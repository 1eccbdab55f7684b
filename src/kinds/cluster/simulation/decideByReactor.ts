import type { ElementId } from '#core/model/element.ts';
import { placementOf, type Placement } from '#core/model/simulationState.ts';
import type { SimulationContext } from '#core/simulation/behavior.ts';
import { Member, type Cluster } from '../model/elements.ts';
import { startLists, type StartList } from '../model/startLists.ts';
import { arrangeUnits, type Unit } from '../model/units.ts';
import type { ClusterDecision } from './decideCluster.ts';
import { describeMembership } from './describeMembership.ts';
import { describePlacement, type PlacementReasons } from './describePlacement.ts';
import { clusterState, type ClusterState } from './facts.ts';

/**
 * Simulates the independent promoters of drbd-reactor (drbd-reactor.promoter(5)). A start list starts where DRBD can be promoted,
 * and stops where DRBD loses quorum. There are no cluster votes and no fencing.
 */
export function decideByReactor(cluster: Cluster, context: SimulationContext): ClusterDecision {
  const { index, simulation, managed } = context;
  const members = [...index.by(Member, 'clusterId', cluster.id)].sort((a, b) => a.nodeId - b.nodeId);
  const memberIds = members.map(({ serverId }) => serverId);
  const running = memberIds.filter((id) => !simulation.failed.has(id));
  const before = clusterState(simulation, cluster.id);
  const state = stateOf(running);
  const units = arrangeUnits(managed, memberIds);
  const lists = startLists(units);
  const placements = placeLists(lists, { cluster, units, running }, context);
  const membership = { cluster, before, state, counts: [], partitions: [], whyLost: formatPeerTimeout(lists) };
  const placement = { cluster, units, placements, state, reasons: reactorReasons(lists) };
  return {
    state,
    placements,
    fence: [],
    steps: [...describeMembership(membership, context), ...describePlacement(placement, context)],
  };
}

/** The cluster state under drbd-reactor. No votes are counted: every running server takes part, and DRBD decides quorum per resource. */
function stateOf(running: readonly ElementId[]): ClusterState {
  return {
    running,
    partitions: running.length > 0 ? [running] : [],
    quorate: running,
    waiting: [],
    cameFrom: [],
    expected: {},
    off: [],
    unclean: [],
    blocked: [],
    ranBefore: [],
    lacksVote: false,
  };
}

interface Round {
  readonly cluster: Cluster;
  readonly units: readonly Unit[];
  readonly running: readonly ElementId[];
}

/** DRBD is up on every running server. The other resources run on the server where DRBD is promoted, if any. */
function placeLists(
  lists: readonly StartList[],
  { cluster, units, running }: Round,
  context: SimulationContext,
): ReadonlyMap<string, Placement> {
  const placements = new Map<string, Placement>();
  for (const { resources, serverIds } of units) {
    const up = serverIds.filter((id) => running.includes(id));
    for (const { id, storageQuorum } of resources)
      placements.set(id, { startedOn: storageQuorum ? up : [], promotedOn: [] });
  }
  for (const list of lists) {
    const winner = whoPromotes(list, { cluster, running }, context);
    const resources = list.units.flatMap((unit) => unit.resources);
    const stopped = context.simulation.effects['prevents-start'];
    // If one unit fails to start, drbd-reactor stops the others and demotes.
    if (winner === undefined || resources.some(({ elementIds }) => stopped.has(elementIds[0] ?? ''))) continue;
    const { startedOn } = placements.get(list.data.id) ?? { startedOn: [] };
    placements.set(list.data.id, { startedOn, promotedOn: [winner], takesNoBans: true });
    for (const { id } of resources) placements.set(id, { startedOn: [winner], promotedOn: [] });
  }
  return placements;
}

/**
 * Chooses the server that promotes. The primary stays, unless the policy fails back to a more preferred, up-to-date server. Otherwise the shortest
 * delay wins: 3 or 6 s without up-to-date local data, plus 1 s per preference rank (promoter.md, Promotion and Service Start; preferred-nodes).
 * DRBD allows only one promotion.
 */
function whoPromotes(
  { data, serverIds }: StartList,
  { cluster, running }: Pick<Round, 'cluster' | 'running'>,
  { simulation, index }: SimulationContext,
): ElementId | undefined {
  if (data.storageQuorum?.isOn !== true) return undefined;
  const able = serverIds.flatMap((serverId) => {
    const verdict = running.includes(serverId) ? data.eligible?.(serverId, simulation, index) : undefined;
    if (!verdict || verdict.score === null) return [];
    const wait = verdict.data ? HANDICAP[verdict.data] : 0;
    return [{ serverId, wait, hasGoodData: verdict.data !== 'remote' }];
  });
  const [primary] = placementOf(simulation, data.id).promotedOn;
  const at = able.findIndex(({ serverId }) => serverId === primary);
  if (at < 0) return able.toSorted((a, b) => a.wait - b.wait)[0]?.serverId;
  const preferred = able.slice(0, at).find(({ hasGoodData }) => hasGoodData);
  return (cluster.preferredNodesPolicy === 'always' && preferred?.serverId) || primary;
}

/** The promotion delay in seconds of a server that is inconsistent or diskless (promoter.md). */
const HANDICAP = { syncing: 3, remote: 6 } as const;

/** The explanations for the placements of drbd-reactor. */
function reactorReasons(lists: readonly StartList[]): PlacementReasons {
  return {
    staying: 'Failing back would cause a second outage (preferred-nodes-policy).',
    whyPromoted(resource, serverId) {
      const list = lists.find(({ data }) => data.id === resource.id);
      return list?.prefersFirst ? formatWait(list.serverIds.indexOf(serverId)) : '';
    },
    whyDown(unit) {
      const list = lists.find(({ units }) => units.includes(unit));
      if (!list) return 'drbd-reactor starts only services that depend on a single DRBD resource.';
      return list.data.storageQuorum?.isOn === true
        ? ''
        : `${list.data.title} has no DRBD quorum, so drbd-reactor does not promote it.`;
    },
  };
}

/** Describes a promotion delay. A server waits one second for each server ahead of it in `preferred-nodes` (drbd-reactor.promoter(5)). */
function formatWait(seconds: number): string {
  if (seconds <= 0) return '';
  return `It waits ${seconds} ${seconds > 1 ? 'seconds' : 'second'} to give preferred nodes priority.`;
}

/** The time until DRBD detects a silent peer, for the slowest resource (drbd.conf(5), timeout, ping-int, ping-timeout). */
function formatPeerTimeout(lists: readonly StartList[]): string {
  const peerTimeouts = lists.flatMap(({ data }) => data.storageQuorum?.peerTimeout ?? []);
  if (peerTimeouts.length === 0) return '';
  const busy = Math.max(...peerTimeouts.map((peerTimeout) => peerTimeout.busy));
  const idle = Math.max(...peerTimeouts.map((peerTimeout) => peerTimeout.idle));
  return `DRBD detects the failure after ${busy} seconds during writes, or after ${idle} seconds when idle.`;
}

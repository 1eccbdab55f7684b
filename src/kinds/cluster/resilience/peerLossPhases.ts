import type { ElementId } from '#core/model/element.ts';
import { optionsByName } from '#core/model/optionList.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { isSeparated, wiringOf } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Recovery } from '#kinds/contract/kindResilience.ts';
import { Cluster, Member, type FenceDevice } from '../model/elements.ts';
import { fenceAlternatives } from '../model/fenceAlternatives.ts';
import { isReactor } from '../model/managers.ts';
import { quorumDeviceOf } from '../model/quorumDeviceOf.ts';
import { quorumDeviceTimeout, sbdTimings } from '../model/sbdTimings.ts';
import { tokenTimeout } from '../model/tokenTimeout.ts';
import { clusterState } from '../simulation/facts.ts';
import { findFence } from '../simulation/findFence.ts';
import { nodePriority } from '../simulation/nodePriority.ts';

/** The default `timeout` of fence_kdump(8), in seconds. */
const KDUMP_TIMEOUT = 60;
/** qnetd drops a client after 1.5 heartbeats (corosync-qnetd(8), dpd_interval_coefficient). A heartbeat is 0.8 timeouts. */
const DEAD_PEER_TIMEOUTS = 1.2;

interface Loss {
  readonly cluster: Cluster;
  readonly lostId: ElementId;
  readonly survivorIds: readonly ElementId[];
  readonly memberCount: number;
}

/** The recovery phases in which a server's partition detects and fences a lost member. Empty if no member was lost. */
export function peerLossPhases(serverId: ElementId, recovery: Recovery): readonly RecoveryPhase[] {
  const { before, after } = recovery;
  const { index } = after;
  const cluster = index.find(Cluster, index.by(Member, 'serverId', serverId)[0]?.clusterId);
  if (!cluster || isReactor(cluster)) return [];
  const partitionIn = ({ simulation }: ViewContext): readonly ElementId[] =>
    clusterState(simulation, cluster.id)?.partitions.find((ids) => ids.includes(serverId)) ?? [];
  const survivorIds = partitionIn(after);
  const lostIds = partitionIn(before).filter((id) => !survivorIds.includes(id));
  const memberCount = index.by(Member, 'clusterId', cluster.id).length;
  const [loss, ...more] = lostIds.map((lostId): Loss => ({ cluster, lostId, survivorIds, memberCount }));
  if (!loss) return [];
  const token = tokenTimeout(cluster, memberCount);
  // The default is 1.2 times the token timeout (corosync.conf(5), consensus).
  const consensus = cluster.consensus ?? 1.2 * token;
  const vote = Math.round(deviceWait(loss, after) * 1_000 - token - consensus);
  const fencing = [loss, ...more].map((one) => fencingPhase(one, recovery));
  return [
    { phase: 'detection', seconds: token / 1_000, basis: 'Corosync token' },
    { phase: 'membership', seconds: consensus / 1_000, basis: 'Corosync consensus' },
    ...(vote > 0 ? [{ phase: 'quorum', seconds: vote / 1_000, basis: 'dead peer detection of qnetd' } as const] : []),
    // Several nodes are fenced at the same time.
    ...(cluster.fencing === 'off' ? [] : [fencing.reduce((a, b) => (b.seconds > a.seconds ? b : a))]),
  ];
}

/** Like `peerLossPhases`, but without end if a lost member cannot be fenced. */
export function phasesUntilFenced(serverId: ElementId, recovery: Recovery): readonly RecoveryPhase[] {
  const { index, simulation } = recovery.after;
  const { unclean = [] } = clusterState(simulation, index.by(Member, 'serverId', serverId)[0]?.clusterId ?? '') ?? {};
  return unclean.length > 0 ? [{ phase: 'fencing', seconds: Infinity, basis: '' }] : peerLossPhases(serverId, recovery);
}

/** The seconds spent waiting for the quorum device. With ffsplit, qnetd votes only after every client has reported or been dropped. */
function deviceWait({ cluster, lostId }: Loss, { index, simulation }: ViewContext): number {
  const device = quorumDeviceOf(cluster.id, index);
  if (device?.algorithm !== 'ffsplit' || simulation.failed.has(device.serverId)) return 0;
  const isDead = simulation.failed.has(lostId) && !simulation.fenced.has(lostId);
  const isSilent = isDead || isSeparated(wiringOf(index, simulation), lostId, device.serverId);
  return isSilent ? DEAD_PEER_TIMEOUTS * quorumDeviceTimeout(cluster) : 0;
}

/** Fencing levels are tried in order, so those that fail take time too (Pacemaker Explained, fencing topologies). */
function fencingPhase(loss: Loss, recovery: Recovery): RecoveryPhase {
  const { cluster, lostId, survivorIds } = loss;
  const { after } = recovery;
  const path = findFence(cluster, lostId, survivorIds, after);
  const used = path.ok ? path.devices : [];
  const levels = fenceAlternatives(cluster.id, lostId, after.index);
  const position = levels.findIndex(([first]) => first === used[0]);
  const failing = levels.slice(0, Math.max(0, position)).flat();
  const devices = [...failing, ...used];
  // For a random delay, use the mean.
  const delay = devices.reduce(
    (sum, one) => sum + one.delay + (one.randomDelay ?? 0) / 2,
    priorityDelay(loss, recovery),
  );
  const action = (some: readonly FenceDevice[]): number =>
    some.reduce((sum, device) => sum + actionSeconds(device, recovery), 0);
  const parts = [
    ...(delay > 0 ? [`${delay} s of fencing delay`] : []),
    ...(failing.length > 0 ? [`${action(failing)} s until ${joinNames(failing.map(({ name }) => name))} fails`] : []),
    used.some(({ agent }) => agent === 'fence_sbd') ? 'the SBD wait time' : 'the assumed time of the agent',
  ];
  return { phase: 'fencing', seconds: delay + action(devices), basis: joinNames(parts) };
}

function actionSeconds(device: FenceDevice, { after, assumptions }: Recovery): number {
  if (device.agent === 'fence_sbd') return sbdTimings(device, after.index).wait;
  if (device.agent !== 'fence_kdump') return assumptions.fencingSeconds;
  const timeout = Number(optionsByName(device.parameters)['timeout']);
  return timeout > 0 ? timeout : KDUMP_TIMEOUT;
}

/** The priority-fencing-delay that applies, in seconds. Pacemaker skips it while more than half of the nodes are online. */
function priorityDelay({ cluster, lostId, survivorIds, memberCount }: Loss, { before }: Recovery): number {
  if (survivorIds.length * 2 > memberCount) return 0;
  const priorityOf = (id: ElementId): number => nodePriority(id, before.managed, before.simulation);
  return survivorIds.every((id) => priorityOf(id) < priorityOf(lostId)) ? (cluster.priorityDelay ?? 0) : 0;
}

import type { ElementId } from '../../../core/model/element.ts';
import type { RecoveryPhase } from '../../../core/resilience/report.ts';
import { DLM_ID } from '../../common/index.ts';
import type { Recovery } from '../../contract/kindResilience.ts';
import { Cluster, Member, type FenceDevice } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';
import { sbdTimings } from '../model/sbdTimings.ts';
import { tokenTimeout } from '../model/tokenTimeout.ts';
import { findFence } from '../simulation/findFence.ts';
import { nodePriority } from '../simulation/nodePriority.ts';

/** The time until the cluster manager starts resources elsewhere, or until the lock manager resumes. */
export function recoveryPhases(recovery: Recovery): readonly RecoveryPhase[] {
  const { before, after, moves, serverId } = recovery;
  const { index } = after;
  const sourceId = moves[0]?.fromId ?? serverId;
  const cluster = index.find(Cluster, index.by(Member, 'serverId', sourceId)[0]?.clusterId);
  if (!cluster) return [];
  const memberIds = index.by(Member, 'clusterId', cluster.id).map((member) => member.serverId);
  const lostIds = memberIds.filter((id) => after.simulation.failed.has(id) && !before.simulation.failed.has(id));
  const usesLocks = after.managed.some(({ id, serverIds }) => id === DLM_ID && serverIds.includes(serverId));
  if (moves.length === 0 && !(usesLocks && lostIds.length > 0 && isOnClusterFilesystem(recovery))) return [];
  if (isReactor(cluster)) {
    const seconds = Math.max(0, ...before.managed.flatMap(({ ownQuorum }) => ownQuorum?.patience.idle ?? []));
    return [{ phase: 'detection', seconds, basis: 'DRBD ping-int and ping-timeout' }];
  }
  const [lostId] = lostIds;
  if (lostId === undefined) return movePhases(recovery);
  const token = tokenTimeout(cluster, memberIds.length);
  const survivorIds = memberIds.filter((id) => !lostIds.includes(id));
  return [
    { phase: 'detection', seconds: token / 1_000, basis: 'Corosync token' },
    // The default is 1.2 times the token timeout (corosync.conf(5), consensus).
    { phase: 'membership', seconds: (cluster.consensus ?? 1.2 * token) / 1_000, basis: 'Corosync consensus' },
    ...(cluster.fencing === 'off' ? [] : [fencingPhase(cluster, lostId, survivorIds, recovery)]),
  ];
}

function isOnClusterFilesystem({ subject }: Recovery): boolean {
  return subject.stack.some(
    (storage) => 'fsType' in storage && (storage.fsType === 'gfs2' || storage.fsType === 'ocfs2'),
  );
}

/** The server is still a member, so a monitor finds the failure, and the resources are stopped first. */
function movePhases({ before, moves, assumptions }: Recovery): readonly RecoveryPhase[] {
  const intervals = before.managed
    .filter(
      ({ elementIds, isAuxiliary }) => !isAuxiliary && moves.some(({ element }) => elementIds.includes(element.id)),
    )
    .flatMap(({ operations }) =>
      operations.filter(({ name }) => name === 'monitor').map(({ interval }) => parseInt(interval, 10)),
    );
  return [
    { phase: 'detection', seconds: Math.max(0, ...intervals), basis: 'the longest monitor interval of the resources' },
    { phase: 'stop', seconds: assumptions.stopSeconds, basis: 'assumed' },
  ];
}

function fencingPhase(
  cluster: Cluster,
  lostId: ElementId,
  survivorIds: readonly ElementId[],
  { before, after, assumptions }: Recovery,
): RecoveryPhase {
  const path = findFence(cluster, lostId, survivorIds, after);
  const devices = path.ok ? path.devices : [];
  const priorityOf = (id: ElementId): number => nodePriority(id, before.managed, before.simulation);
  const isPreferred = survivorIds.every((id) => priorityOf(id) < priorityOf(lostId));
  // A random delay counts with its mean.
  const delays = devices.reduce((sum, { delay, randomDelay = 0 }) => sum + delay + randomDelay / 2, 0);
  const delay = delays + (isPreferred ? (cluster.priorityDelay ?? 0) : 0);
  const isSbd = ({ agent }: FenceDevice): boolean => agent === 'fence_sbd';
  const action = devices.reduce(
    (sum, device) => sum + (isSbd(device) ? sbdTimings(device, after.index).wait : assumptions.fencingSeconds),
    0,
  );
  const agent = devices.some(isSbd) ? 'SBD wait time' : 'assumed time of the agent';
  return {
    phase: 'fencing',
    seconds: delay + action,
    basis: delay > 0 ? `${delay} s of fencing delay, and the ${agent}` : agent,
  };
}

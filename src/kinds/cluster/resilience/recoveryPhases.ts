import { isA } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { DLM_ID, Filesystem, otherSoftwareOf, usesDlm } from '#kinds/common/index.ts';
import type { Recovery } from '#kinds/contract/kindResilience.ts';
import { Cluster, Member } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';
import { peerLossPhases } from './peerLossPhases.ts';

/** The defaults of `repeat_count` and `repeat_interval` (ocf_heartbeat_ethmonitor(7)). */
const ETHMONITOR_TRIES = 5;
const ETHMONITOR_PAUSE = 10;
/** The default of `attempts` (ocf_pacemaker_ping(7)). */
const PING_ATTEMPTS = 3;

/** The recovery phases until the cluster manager starts resources elsewhere, or until the lock manager resumes. */
export function recoveryPhases(recovery: Recovery): readonly RecoveryPhase[] {
  const { before, after } = recovery;
  const { index } = after;
  const moves = recovery.moves.filter(({ element }) => !otherSoftwareOf(element, index));
  const serverId = moves[0]?.toId ?? recovery.serverId;
  const cluster = index.find(Cluster, index.by(Member, 'serverId', serverId)[0]?.clusterId);
  if (!cluster) return [];
  if (moves.length === 0) {
    const usesLocks = after.managed.some(({ id, serverIds }) => id === DLM_ID && serverIds.includes(serverId));
    return usesLocks && isOnDlmFilesystem(recovery) ? peerLossPhases(serverId, recovery) : [];
  }
  if (isReactor(cluster)) {
    const seconds = Math.max(
      0,
      ...before.managed.flatMap(({ storageQuorum }) => storageQuorum?.peerTimeout.idle ?? []),
    );
    return [{ phase: 'detection', seconds, basis: 'DRBD ping-int and ping-timeout' }];
  }
  const loss = peerLossPhases(serverId, recovery);
  if (loss.length > 0) return loss;
  // The server is still a member, so a monitor finds the failure, and the resources are stopped first.
  return [
    linkDetection(recovery) ?? resourceDetection(recovery),
    { phase: 'stop', seconds: recovery.assumptions.stopSeconds, basis: 'assumed' },
  ];
}

/** True if Pacemaker starts resources elsewhere after it has lost a node, with fencing off. */
export function isUnfenced(recovery: Recovery): boolean {
  const { index } = recovery.after;
  return recovery.moves.some(({ element, toId }) => {
    const cluster = index.find(Cluster, index.by(Member, 'serverId', toId)[0]?.clusterId);
    if (cluster?.fencing !== 'off' || isReactor(cluster) || otherSoftwareOf(element, index)) return false;
    return peerLossPhases(toId, recovery).length > 0;
  });
}

/** OCFS2 with O2CB does not block with DLM, even if DLM runs for its volume group or for another filesystem. */
function isOnDlmFilesystem({ subject }: Recovery): boolean {
  return subject.stack.some((storage) => isA(Filesystem, storage) && usesDlm(storage));
}

function resourceDetection({ before, moves, subject }: Recovery): RecoveryPhase {
  // A DRBD volume is moved by the managed resource of its parent DRBD resource, so include the parent's id.
  const ids = moves.flatMap(({ element }) => [
    element.id,
    ...(subject.storageIds.includes(element.id) ? [before.index.parentOf(element)?.id] : []),
  ]);
  const intervals = before.managed
    .filter(({ elementIds, isAuxiliary }) => !isAuxiliary && elementIds.some((id) => ids.includes(id)))
    .flatMap((resource) => monitorSeconds(resource, 'interval'));
  const basis = 'the longest monitor interval of the resources';
  return { phase: 'detection', seconds: Math.max(0, ...intervals), basis };
}

/** The time until a link monitor reports the link loss that moves an address. Undefined if no monitor reports it. */
function linkDetection({ before, after, moves: [move] }: Recovery): RecoveryPhase | undefined {
  if (!move) return undefined;
  const address = before.managed.find(
    (resource) =>
      resource.requiredAttribute !== undefined &&
      placementOf(before.simulation, resource.id).startedOn.includes(move.fromId) &&
      resource.eligible?.(move.fromId, after.simulation, after.index).score === null,
  );
  const monitor = address && before.managed.find(({ id }) => id === address.requiredAttribute);
  if (!monitor) return undefined;
  const [interval = 0] = monitorSeconds(monitor, 'interval');
  if (monitor.agent.type !== 'ping') {
    const seconds = interval + (ETHMONITOR_TRIES - 1) * ETHMONITOR_PAUSE;
    return { phase: 'detection', seconds, basis: 'the monitor interval and the retries of ethmonitor' };
  }
  // The ping agent divides the monitor timeout / 1.1 among hosts and attempts. It sends one attempt per second, then waits.
  const hosts = (monitor.parameters['host_list'] ?? '').split(' ').length;
  const [timeout = 0] = monitorSeconds(monitor, 'timeout');
  const wait = Math.floor(timeout / hosts / PING_ATTEMPTS / 1.1);
  const seconds = interval + hosts * (PING_ATTEMPTS - 1 + wait) + parseInt(monitor.parameters['dampen'] ?? '0', 10);
  return { phase: 'detection', seconds, basis: 'the monitor interval, timeout and dampening of the ping agent' };
}

function monitorSeconds({ operations }: ManagedResource, key: 'interval' | 'timeout'): readonly number[] {
  return operations.filter(({ name }) => name === 'monitor').map((operation) => parseInt(operation[key], 10));
}

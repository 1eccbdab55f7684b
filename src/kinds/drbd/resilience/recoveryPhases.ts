import { isA } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import { groupOf } from '#kinds/common/index.ts';
import type { Recovery } from '#kinds/contract/kindResilience.ts';
import { Resource, Volume } from '../model/elements.ts';
import { factsOfVolumes, resourceFacts } from '../simulation/facts.ts';
import { primariesOf } from '../simulation/primaries.ts';

/** The defaults of `ping-int` and `ping-timeout`, in seconds (drbd.conf(5)). */
const PING_INTERVAL = 10;
const PING_TIMEOUT = 0.5;
/** The default `--timeout` of crm-fence-peer.sh, after which it stops waiting for a peer to be fenced. */
const HANDLER_TIMEOUT = 90;

/** The recovery phases that DRBD adds: promoting a secondary, or the I/O stall of a primary that has lost a peer. */
export function recoveryPhases(recovery: Recovery): readonly RecoveryPhase[] {
  const { subject, before, after, assumptions } = recovery;
  const resources = subject.stack.flatMap((storage) =>
    isA(Volume, storage) ? (after.index.find(Resource, storage.resourceId) ?? []) : [],
  );
  return resources.flatMap((resource): RecoveryPhase[] => {
    const primaries = primariesOf(resource, before.simulation);
    if (primariesOf(resource, after.simulation).some((id) => !primaries.includes(id))) {
      return [{ phase: 'promotion', seconds: assumptions.promoteSeconds, basis: 'assumed' }];
    }
    const [was, is] = [before, after].map(({ simulation }) => resourceFacts(simulation, resource.id)?.replicas);
    const hasWaited = primaries.some((id) => was?.[id]?.waitedAt !== is?.[id]?.waitedAt);
    const stall = stallOf(resource, recovery, hasWaited);
    return hasWaited && resource.onNoQuorum === 'io-error' ? restartAfter(stall, recovery) : stall;
  });
}

/** The phases of a filesystem that has shut down during the stall, and is mounted again on the same server. */
function restartAfter(stall: readonly RecoveryPhase[], { subject, after, assumptions }: Recovery): RecoveryPhase[] {
  const basis = 'assumed, for the restart after I/O errors';
  const services = groupOf(subject.element.id, after.index)?.services.length ?? 0;
  return [
    ...stall.map((one): RecoveryPhase => ({ ...one, phase: 'detection' })),
    { phase: 'stop', seconds: assumptions.stopSeconds, basis },
    { phase: 'mount', seconds: assumptions.mountSeconds, basis },
    { phase: 'start', seconds: services * assumptions.startSeconds, basis },
    { phase: 'clients', seconds: assumptions.clientSeconds, basis },
  ];
}

/**
 * The I/O stall of a primary that loses a peer. A write waits until the silent peer misses a keep-alive packet. With `resource-and-stonith` or
 * without quorum, I/O then stays frozen until the fence-peer handler returns, and the handler waits for the cluster to fence a lost peer (drbd.conf(5);
 * crm-fence-peer.sh).
 */
function stallOf(resource: Resource, recovery: Recovery, lacksQuorum: boolean): RecoveryPhase[] {
  const { before, after, assumptions } = recovery;
  const [was = [], is = []] = [before, after].map(
    ({ simulation }) => resourceFacts(simulation, resource.id)?.connected,
  );
  const facts = resourceFacts(before.simulation, resource.id);
  const primaries = primariesOf(resource, after.simulation);
  // A primary sends no writes to a diskless peer.
  const lost = was
    .filter((pair) => !is.includes(pair))
    .map((pair) => pair.split(' '))
    .filter((pair) => pair.some((id) => primaries.includes(id)))
    .filter(
      (pair) =>
        !facts || factsOfVolumes(facts).some(({ replicas }) => pair.every((id) => replicas[id]?.disk !== 'Diskless')),
    );
  const [primaryId] = primaries;
  if (lost.length === 0 || primaryId === undefined) return [];
  const detection = (resource.pingInt ?? PING_INTERVAL) + PING_TIMEOUT;
  // Protocol A does not wait for the peer.
  const waiting = resource.protocol === 'A' ? 0 : detection;
  if (resource.fencing !== 'resource-and-stonith' && !lacksQuorum) {
    return waiting === 0 ? [] : [{ phase: 'stall', seconds: waiting, basis: 'DRBD ping-int and ping-timeout' }];
  }
  const fencing = recovery.peerLossPhases(primaryId).reduce((sum, { seconds }) => sum + seconds, 0);
  if (fencing === Infinity) {
    const seconds = waiting + HANDLER_TIMEOUT + assumptions.fenceHandlerSeconds;
    return [
      { phase: 'stall', seconds, basis: 'the timeout of the fence-peer handler, because the peer cannot be fenced' },
    ];
  }
  const seconds = waiting + Math.max(0, fencing - detection) + assumptions.fenceHandlerSeconds;
  const cause = fencing > detection ? 'fencing of the peer' : 'DRBD ping-int and ping-timeout';
  return [{ phase: 'stall', seconds, basis: `${cause}, and the fence-peer handler` }];
}

import { isA } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import type { Recovery } from '#kinds/contract/kindResilience.ts';
import { Service } from '../model/elements/index.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { RETRY_SECONDS, staleLocksOf } from '../model/services/staleLocks.ts';

/** How long the services of a group wait for the locks of their dead host. A host that stops them itself releases its locks. */
export function lockPhases({ subject: { element }, moves, after, assumptions }: Recovery): readonly RecoveryPhase[] {
  const isHostDead = moves.some((move) => move.element.id === element.id && after.simulation.failed.has(move.fromId));
  if (!isA(Service, element) || !isHostDead) return [];
  return (groupOf(element.id, after.index)?.services ?? [element]).flatMap((service): RecoveryPhase[] => {
    const locks = staleLocksOf(service, after.paths);
    if (!locks) return [];
    const { lease, wait, ownRetrySeconds: interval } = locks;
    const byHand = (why: string): RecoveryPhase[] => [
      {
        phase: 'locks',
        seconds: assumptions.manualRecoveryHours * 3_600,
        basis: `assumed, for a manual recovery: ${why}`,
      },
    ];
    if (!lease) return byHand('NFSv3 locks do not expire');
    if (wait)
      return [{ phase: 'locks', seconds: lease.seconds, basis: `the rest of ${lease.setting}, ${lease.seconds} s` }];
    if (interval === undefined) {
      const basis = `${lease.setting}, ${lease.seconds} s, and up to ${RETRY_SECONDS} s until a failed start is repeated`;
      return [{ phase: 'retry', seconds: lease.seconds + RETRY_SECONDS, basis }];
    }
    if (Number.isNaN(interval)) return byHand('the value of failure-timeout is not understood');
    if (interval === 0) return byHand('a start that fails on stale locks is not repeated');
    const seconds = Math.ceil(lease.seconds / interval) * interval;
    return [{ phase: 'retry', seconds, basis: 'failure-timeout, after a start that fails on stale locks' }];
  });
}

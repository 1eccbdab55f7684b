import type { Assumptions } from '../../core/model/assumptions.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import { PHASE_LABELS, type RecoveryPhase } from '../../core/resilience/report.ts';
import { currentHost, Mount, subjectsOf, withRequired, type ServiceSubject } from '../../kinds/common/index.ts';
import type { ViewContext } from '../../kinds/contract/kind.ts';
import type { Recovery } from '../../kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '../../kinds/resilience.ts';

export interface RecoveryTime {
  readonly phases: readonly RecoveryPhase[];
  readonly seconds: number;
  readonly isFailover: boolean;
}

/** How long clients wait for a service that survives a failure: until it and all services that it requires are back. */
export function recoveryTime(
  subject: ServiceSubject,
  before: ViewContext,
  after: ViewContext,
  assumptions: Assumptions,
): RecoveryTime {
  const needed = withRequired(subject.element, before.index);
  const required = needed.size === 1 ? [] : subjectsOf(before.paths).filter(({ element }) => needed.has(element));
  return [...new Set([subject, ...required])]
    .map((one) => ownRecoveryTime(one, before, after, assumptions))
    .reduce((a, b) => (b.seconds > a.seconds ? b : a));
}

/** A stall overlaps with a failover, so only the longer one counts. */
function ownRecoveryTime(
  subject: ServiceSubject,
  before: ViewContext,
  after: ViewContext,
  assumptions: Assumptions,
): RecoveryTime {
  const moves = movesOf(subject, before, after);
  const recovery = {
    subject,
    before,
    after,
    moves,
    assumptions,
    serverId: currentHost(subject.element, after).serverId,
  };
  const byPhase = groupBy(
    resilienceOfKinds.flatMap((kind) => kind.recoveryPhases?.(recovery) ?? []),
    ({ phase }) => phase,
  );
  const longest = (Object.keys(PHASE_LABELS) as RecoveryPhase['phase'][]).flatMap(
    (phase) => byPhase.get(phase)?.reduce((a, b) => (b.seconds > a.seconds ? b : a)) ?? [],
  );
  const [stall, chain] = [
    longest.filter(({ phase }) => phase === 'stall'),
    longest.filter(({ phase }) => phase !== 'stall'),
  ];
  const phases = total(stall) > total(chain) ? stall : chain;
  return { phases, seconds: total(phases), isFailover: moves.length > 0 };
}

function movesOf({ element, stack }: ServiceSubject, before: ViewContext, after: ViewContext): Recovery['moves'] {
  const mounts = stack.flatMap(({ id }) => before.index.by(Mount, 'sourceId', id));
  return [...new Set([element, ...mounts])].flatMap((one) => {
    const [from, to] = [currentHost(one, before), currentHost(one, after)];
    return to.runs && to.serverId !== from.serverId ? [{ element: one, fromId: from.serverId }] : [];
  });
}

function total(phases: readonly RecoveryPhase[]): number {
  // Timeouts are given in milliseconds.
  return Math.round(phases.reduce((sum, { seconds }) => sum + seconds, 0) * 1_000) / 1_000;
}

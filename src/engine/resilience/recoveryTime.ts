import { memoize, once } from '#core/lazy.ts';
import type { Assumptions } from '#core/model/assumptions.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { PHASE_LABELS, type RecoveryPhase } from '#core/resilience/report.ts';
import {
  currentHost,
  dependenciesOf,
  isDependent,
  membersOf,
  Mount,
  neededMembers,
  subjectsOf,
  Tier,
  type Dependent,
  type ServiceSubject,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Recovery } from '#kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import { dependencyStatusIn } from './serviceStatus.ts';
import type { ReportSubject, StorageSubject } from './subjects.ts';

export interface RecoveryTime {
  readonly phases: readonly RecoveryPhase[];
  readonly seconds: number;
  readonly isFailover: boolean;
  /** True if nothing makes sure that a server which it has left is off. */
  readonly isUnfenced?: boolean;
}

const NO_WAIT: RecoveryTime = { phases: [], seconds: 0, isFailover: false };

/**
 * Finds how long clients wait for a subject that survives a failure: until it and all its dependencies are back. A tier is back with the first
 * members that it needs.
 */
export function createRecoveryTimer(
  before: ViewContext,
  after: ViewContext,
  assumptions: Assumptions,
): (subject: ReportSubject) => RecoveryTime {
  const { index } = before;
  const subjects = once(
    () => new Map<ElementBase, ServiceSubject>(subjectsOf(before.paths).map((one) => [one.element, one])),
  );
  const worksIn = (view: ViewContext, tier: Tier): readonly Dependent[] =>
    membersOf(tier, index).filter(({ id }) => !dependencyStatusIn(view).outages.has(id));
  const ownTimeOf = memoize((element: Dependent): RecoveryTime => {
    const subject = subjects().get(element);
    if (subject) return ownRecoveryTime(subject, before, after, assumptions);
    if (!isA(Tier, element) || worksIn(after, element).length >= worksIn(before, element).length) return NO_WAIT;
    const seconds = assumptions.clientSeconds;
    const basis = `assumed, for the switch to another member of ${element.name}`;
    return { phases: [{ phase: 'clients', seconds, basis }], seconds, isFailover: false };
  });
  const neededBy = memoize((element: Dependent): readonly Dependent[] => {
    if (!isA(Tier, element)) return dependenciesOf(element, index);
    const members = worksIn(after, element).toSorted((a, b) => ownTimeOf(a).seconds - ownTimeOf(b).seconds);
    return members.slice(0, neededMembers(element));
  });
  return (subject) => {
    const { element } = subject;
    if (!isDependent(element))
      return 'required' in subject ? NO_WAIT : ownRecoveryTime(subject, before, after, assumptions);
    const needed = new Set([element]);
    // The loop also visits the elements that it adds.
    for (const one of needed) for (const other of neededBy(one)) needed.add(other);
    const times = [...needed].map(ownTimeOf);
    const longest = times.reduce((a, b) => (b.seconds > a.seconds ? b : a));
    return { ...longest, isUnfenced: times.some(({ isUnfenced }) => isUnfenced) };
  };
}

/** An I/O stall overlaps with a failover, so only the longer of the two counts. */
function ownRecoveryTime(
  subject: ServiceSubject | StorageSubject,
  before: ViewContext,
  after: ViewContext,
  assumptions: Assumptions,
): RecoveryTime {
  const moves = movesOf(subject, before, after);
  const recovery: Recovery = {
    subject,
    before,
    after,
    moves,
    assumptions,
    serverId: 'served' in subject ? subject.served.userIn(after) : currentHost(subject.element, after).serverId,
    peerLossPhases: (serverId) => resilienceOfKinds.flatMap((kind) => kind.peerLossPhases?.(serverId, recovery) ?? []),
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
    withRemainingLease(longest.filter(({ phase }) => phase !== 'stall')),
  ];
  const phases = total(stall) > total(chain) ? stall : chain;
  const isUnfenced = resilienceOfKinds.some((kind) => kind.isUnfenced?.(recovery));
  return { phases, seconds: total(phases), isFailover: moves.length > 0, isUnfenced };
}

/** The lease of a dead host's locks runs from the failure, so only what the earlier phases leave of it is a wait. */
function withRemainingLease(chain: readonly RecoveryPhase[]): readonly RecoveryPhase[] {
  return chain.flatMap((one, at) => {
    if (one.phase !== 'locks') return one;
    const seconds = roundToMilliseconds(one.seconds - total(chain.slice(0, at)));
    return seconds > 0 ? { ...one, seconds } : [];
  });
}

function movesOf(subject: ServiceSubject | StorageSubject, before: ViewContext, after: ViewContext): Recovery['moves'] {
  const isStorage = 'served' in subject;
  // If the subject is storage, skip its own mounts, because they belong to its clients.
  const mounts = subject.stack.slice(isStorage ? 1 : 0).flatMap(({ id }) => before.index.by(Mount, 'sourceId', id));
  const moves = [...new Set(isStorage ? mounts : [subject.element, ...mounts])].flatMap((element) => {
    const [from, to] = [currentHost(element, before), currentHost(element, after)];
    return to.runs && to.serverId !== from.serverId ? [{ element, fromId: from.serverId, toId: to.serverId }] : [];
  });
  if (!isStorage) return moves;
  const { element, served } = subject;
  const was = served.hostsIn(before);
  const [fromId] = was;
  const toId = served.hostsIn(after).find((id) => !was.includes(id));
  return fromId === undefined || toId === undefined ? moves : [...moves, { element, fromId, toId }];
}

function total(phases: readonly RecoveryPhase[]): number {
  return roundToMilliseconds(phases.reduce((sum, { seconds }) => sum + seconds, 0));
}

/** Milliseconds are the precision of the timeouts. */
function roundToMilliseconds(seconds: number): number {
  return Math.round(seconds * 1_000) / 1_000;
}

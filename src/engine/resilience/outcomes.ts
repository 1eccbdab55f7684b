import { memoizeText } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { Assumptions } from '#core/model/assumptions.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { isOutage, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import type { Steps } from '#core/steps.ts';
import { Server } from '#kinds/common/index.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { componentIdsOf } from './components.ts';
import { createLocalProber } from './createLocalProber.ts';
import type { Observe } from './createProber.ts';
import { createRecoveryTimer, type RecoveryTime } from './recoveryTime.ts';
import { statusOf } from './serviceStatus.ts';
import { reportSubjectsOf, unfencedIsolationsOf, type ReportSubject } from './subjects.ts';

/** The effect of one failure on a subject. */
export interface Outcome {
  readonly elementId: ElementId;
  readonly status: ServiceStatus;
  /** Undefined for an outage. */
  readonly recovery: RecoveryTime | undefined;
  /** The servers of the subject that the failure itself takes down. */
  readonly lostIds: readonly ElementId[];
  /** Those servers, and the ones that lose a part such as a link or a disk. */
  readonly hitIds: readonly ElementId[];
  readonly isUnfenced: boolean;
}

interface Observation extends Omit<Outcome, 'elementId' | 'isUnfenced'> {
  readonly isUnsettled: boolean;
}

/** What the failure of a component does to a subject. */
export type SingleFailures = (componentId: string, subject: ReportSubject) => Observation;

/** Simulates the failure of each component of a group. */
export function* simulateSingleFailures(
  group: GroupAnalysis,
  assumptions: Assumptions,
  onProgress?: (done: number) => void,
): Steps<SingleFailures> {
  const serverOf = memoizeText((id) => ancestorsOf(group.index, id).find((one) => isA(Server, one))?.id ?? id);
  const observe: Observe<Observation> = (before, after) => {
    const { failed, fenced, isUnsettled = false } = after.simulation;
    const recoveryTime = createRecoveryTimer(before, after, assumptions);
    const down = [...failed].filter((id) => !fenced.has(id));
    const hit = new Set(down.flatMap((id) => (fenced.has(serverOf(id)) ? [] : serverOf(id))));
    return (subject) => {
      const status = statusOf(subject, after);
      return {
        status,
        isUnsettled,
        recovery: isOutage(status) ? undefined : recoveryTime(subject),
        lostIds: subject.serverIds.filter((id) => down.includes(id)),
        hitIds: subject.serverIds.filter((id) => hit.has(id)),
      };
    };
  };
  const subjects = reportSubjectsOf(group.paths);
  const probe = createLocalProber(group, observe);
  const positions = new Map(subjects.map((subject, at) => [subject, at]));
  // One component at a time, so that only one simulated state is in memory.
  const rows = new Map<string, readonly Observation[]>();
  for (const id of componentIdsOf(group)) {
    rows.set(id, subjects.map(probe([id])));
    onProgress?.(rows.size / componentIdsOf(group).length);
    yield;
  }
  return (id, subject) => rows.get(id)?.[positions.get(subject) ?? 0] as Observation;
}

/** The effect of each component's failure on a subject. */
export function outcomesOf(subject: ReportSubject, group: GroupAnalysis, singles: SingleFailures): readonly Outcome[] {
  const splitIds = unfencedIsolationsOf(subject, group);
  return componentIdsOf(group).map((elementId) => {
    const { status, recovery, lostIds, hitIds } = singles(elementId, subject);
    const isUnfenced = recovery?.isUnfenced === true || splitIds.includes(elementId);
    return { elementId, status, recovery, lostIds, hitIds, isUnfenced };
  });
}

import { memoizeText } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { Assumptions } from '#core/model/assumptions.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import type { Component } from '#core/resilience/report.ts';
import { isOutage, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { Server } from '#kinds/common/index.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { createProber, type Observe } from './createProber.ts';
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

type Observation = Omit<Outcome, 'elementId' | 'isUnfenced'>;

/** Creates a function that lists what the failure of each component does to a subject. */
export function createOutcomeFinder(
  group: GroupAnalysis,
  components: readonly Component[],
  assumptions: Assumptions,
): (subject: ReportSubject) => readonly Outcome[] {
  const serverOf = memoizeText((id) => ancestorsOf(group.index, id).find((one) => isA(Server, one))?.id ?? id);
  const observe: Observe<Observation> = (before, after) => {
    const { failed, fenced } = after.simulation;
    const recoveryTime = createRecoveryTimer(before, after, assumptions);
    const down = [...failed].filter((id) => !fenced.has(id));
    const hit = new Set(down.flatMap((id) => (fenced.has(serverOf(id)) ? [] : serverOf(id))));
    return (subject) => {
      const status = statusOf(subject, after);
      return {
        status,
        recovery: isOutage(status) ? undefined : recoveryTime(subject),
        lostIds: subject.serverIds.filter((id) => down.includes(id)),
        hitIds: subject.serverIds.filter((id) => hit.has(id)),
      };
    };
  };
  const subjects = reportSubjectsOf(group.paths);
  const probe = createProber(group, observe);
  // One component at a time, so that only one simulated state is in memory.
  const rows = components.map(({ id }) => subjects.map(probe([id])));
  return (subject) => {
    const [at, splitIds] = [subjects.indexOf(subject), unfencedIsolationsOf(subject, group)];
    return components.map(({ id: elementId }, row): Outcome => {
      const { status, recovery, lostIds, hitIds } = rows[row]?.[at] as Observation;
      const isUnfenced = recovery?.isUnfenced === true || splitIds.includes(elementId);
      return { elementId, status, recovery, lostIds, hitIds, isUnfenced };
    });
  };
}

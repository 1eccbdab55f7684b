import type { Assumptions } from '../../core/model/assumptions.ts';
import type { ElementId } from '../../core/model/element.ts';
import type { CutSet } from '../../core/resilience/cutSets.ts';
import { estimateDowntime, reliabilityOf } from '../../core/resilience/downtime.ts';
import { truncationBound } from '../../core/resilience/faultTree.ts';
import type { Component, ServiceResilience } from '../../core/resilience/report.ts';
import { isOutage, type ServiceStatus } from '../../core/resilience/serviceStatus.ts';
import { formatName, formatQualifiedName } from '../../core/rules/formatNames.ts';
import { currentHost, Mount, subjectsOf, type ServiceSubject } from '../../kinds/common/index.ts';
import { resilienceOfKinds } from '../../kinds/resilience.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { recoveryTime, type RecoveryTime } from './recoveryTime.ts';
import type { GroupSearch } from './searchGroup.ts';
import { statusOf } from './serviceStatus.ts';

/** The effect of one failure. `recovery` is undefined for an outage. */
interface Outcome {
  readonly elementId: ElementId;
  readonly status: ServiceStatus;
  readonly recovery: RecoveryTime | undefined;
}

/** The figures for each service of a group. */
export function assessServices(
  group: GroupAnalysis,
  search: GroupSearch,
  components: readonly Component[],
  assumptions: Assumptions,
): Omit<ServiceResilience, 'group'>[] {
  const subjects = subjectsOf(group.paths);
  // Component by component, so that only one simulated state is in memory.
  const outcomes = components.map(({ id: elementId }) => {
    const after = group.probe(elementId, 0);
    return subjects.map((subject): Outcome => {
      const status = statusOf(subject, after);
      return {
        elementId,
        status,
        recovery: isOutage(status) ? undefined : recoveryTime(subject, group, after, assumptions),
      };
    });
  });
  const reliabilities = new Map(components.map((one) => [one.id, reliabilityOf(one.class ?? undefined, assumptions)]));
  const bound = truncationBound(
    components.map(({ unavailability }) => unavailability),
    search.order,
  );
  return subjects.map((subject, at) => {
    const { element } = subject;
    const scenarios: readonly CutSet[] = search.cutSets[at] ?? [];
    const own = outcomes.flatMap((row) => row[at] ?? []);
    const status = statusOf(subject, group);
    const downtime = isOutage(status)
      ? undefined
      : estimateDowntime(
          scenarios.map(({ elementIds }) => elementIds),
          own.flatMap(({ elementId, recovery }) => (recovery ? [{ componentId: elementId, ...recovery }] : [])),
          (id) => reliabilities.get(id) ?? reliabilityOf(undefined, assumptions),
          assumptions,
        );
    const { reasons, ...objectives } = recoveryObjectives(subject, group, own);
    return {
      id: element.id,
      name: element.type === Mount.type ? formatQualifiedName(element, group.index) : element.name,
      status,
      order: search.order,
      singlePointsOfFailure: scenarios.flatMap(({ elementIds }) => (elementIds.length === 1 ? elementIds : [])),
      cutSets: scenarios.map(({ elementIds }) => elementIds.toSorted()),
      scenarios,
      failures: own.map(({ recovery, ...outcome }) => ({ ...outcome, interruptionSeconds: recovery?.seconds ?? null })),
      unavailability: downtime ? Math.min(1, downtime.staticUnavailability + downtime.failoverUnavailability) : null,
      staticUnavailability: downtime?.staticUnavailability ?? null,
      failoverUnavailability: downtime?.failoverUnavailability ?? null,
      truncationBound: bound,
      outagesPerYear: downtime?.outagesPerYear ?? null,
      contributions: downtime?.contributions ?? [],
      ...objectives,
      reasons: downtime ? reasons : { unavailability: NOT_RUNNING, rtoSeconds: NOT_RUNNING, rpoSeconds: NOT_RUNNING },
      ...(!downtime && { rtoSeconds: null, rtoPhases: [], rpoSeconds: null }),
    };
  });
}

const NOT_RUNNING = 'It is not available even without a failure.';

type Objectives = Pick<ServiceResilience, 'activeServerId' | 'rtoSeconds' | 'rtoPhases' | 'rpoSeconds' | 'reasons'>;

/** RTO and RPO for the loss of the server that runs the subject. */
function recoveryObjectives(subject: ServiceSubject, group: GroupAnalysis, outcomes: readonly Outcome[]): Objectives {
  const { serverId } = currentHost(subject.element, group);
  const recovery = outcomes.find(({ elementId }) => elementId === serverId)?.recovery;
  const server = formatName(group.index, serverId);
  const hasOtherCopy =
    subject.storageIds.every((id) => group.paths.reaches(id).some((other) => other !== serverId)) ||
    subject.stack.every((storage) => !('serverId' in storage) || storage.serverId !== serverId);
  const [whyLost] = [
    ...(subject.storageIds.length === 0 ? ['It has no data on the storage of the design.'] : []),
    ...(hasOtherCopy ? [] : [`Its only copy is on ${server}, so the loss depends on the last backup.`]),
    ...subject.stack.flatMap((storage) =>
      resilienceOfKinds.flatMap((kind) => kind.whyWritesAreLost?.(storage, serverId, group) ?? []),
    ),
  ];
  return {
    activeServerId: serverId,
    rtoSeconds: recovery?.seconds ?? null,
    rtoPhases: recovery?.phases ?? [],
    rpoSeconds: whyLost === undefined ? 0 : null,
    reasons: {
      ...(!recovery && { rtoSeconds: `It does not recover automatically from the loss of ${server}.` }),
      ...(whyLost !== undefined && { rpoSeconds: whyLost }),
    },
  };
}

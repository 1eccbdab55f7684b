import type { Assumptions } from '#core/model/assumptions.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { CutSet } from '#core/resilience/cutSets.ts';
import {
  estimateDowntime,
  reliabilityOf,
  statedReliability,
  withTakeover,
  type Downtime,
} from '#core/resilience/downtime.ts';
import { truncationBound } from '#core/resilience/faultTree.ts';
import type { Component, ServiceResilience } from '#core/resilience/report.ts';
import { isOutage, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import { tiersOf, type ServiceSubject } from '#kinds/common/index.ts';
import type { Estimate } from '#kinds/contract/kindResilience.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { compositeLoss, storageLoss, subjectLoss } from './dataLoss.ts';
import { createRecoveryTimer, type RecoveryTime } from './recoveryTime.ts';
import type { GroupSearch } from './searchGroup.ts';
import { statusOf } from './serviceStatus.ts';
import {
  hostOf,
  nameOfSubject,
  reportSubjectsOf,
  roleOf,
  type CompositeSubject,
  type ReportSubject,
  type StorageSubject,
} from './subjects.ts';

/** The effect of one failure. `recovery` is undefined for an outage. */
interface Outcome {
  readonly elementId: ElementId;
  readonly status: ServiceStatus;
  readonly recovery: RecoveryTime | undefined;
}

type Assessment = Omit<ServiceResilience, 'group'>;

export interface AssessmentInput {
  readonly search: GroupSearch;
  readonly components: readonly Component[];
  readonly assumptions: Assumptions;
  /** The seconds after which an operator has ended an outage by switching to a standby, if that works. */
  takeoverSeconds(subject: ReportSubject, componentId: string): number | undefined;
}

/** The figures for each service of a group. */
export function assessServices(
  group: GroupAnalysis,
  { search, components, assumptions, takeoverSeconds }: AssessmentInput,
): Assessment[] {
  const subjects = reportSubjectsOf(group.paths);
  // Assess one component at a time, so that only one simulated state is in memory.
  const start = group.withProbeCache();
  const outcomes = components.map(({ id: elementId }) => {
    const after = start.probe(eventOfComponent(elementId), 0);
    const recoveryTime = createRecoveryTimer(group, after, assumptions);
    return subjects.map((subject): Outcome => {
      const status = statusOf(subject, after);
      return {
        elementId,
        status,
        recovery: isOutage(status) ? undefined : recoveryTime(subject),
      };
    });
  });
  const reliabilities = new Map(
    components.map((one) => [
      one.id,
      one.isStated
        ? statedReliability(one.unavailability, assumptions)
        : reliabilityOf(one.class ?? undefined, assumptions),
    ]),
  );
  const bound = truncationBound(
    components.map(({ unavailability }) => unavailability),
    search.order,
  );
  const canFail = (id: ElementId): boolean => (reliabilities.get(id)?.failuresPerHour ?? 0) > 0;
  const services = subjects.map((subject, at): Assessment => {
    const { element } = subject;
    const scenarios: readonly CutSet[] = search.cutSets[at] ?? [];
    const own = outcomes.flatMap((row) => row[at] ?? []);
    const status = statusOf(subject, group);
    const points = scenarios.flatMap(({ elementIds }) => (elementIds.length === 1 ? elementIds : []));
    const takeovers = new Map(points.filter(canFail).map((id) => [id, takeoverSeconds(subject, id)]));
    const estimate = (isTakenOver: boolean): Downtime =>
      estimateDowntime(
        scenarios.map(({ elementIds }) => elementIds),
        own.flatMap(({ elementId, recovery }) => (recovery ? [{ componentId: elementId, ...recovery }] : [])),
        (id) => {
          const [plain, seconds] = [reliabilities.get(id) ?? reliabilityOf(undefined, assumptions), takeovers.get(id)];
          return isTakenOver && seconds !== undefined ? withTakeover(plain, seconds, assumptions) : plain;
        },
        assumptions,
      );
    const downtime = isOutage(status) ? undefined : estimate(false);
    const hasTakeover = [...takeovers.values()].some((seconds) => seconds !== undefined);
    const { reasons, ...objectives } =
      'required' in subject ? compositeObjectives(subject, group, own) : recoveryObjectives(subject, group, own);
    const unavailability = downtime ? totalOf(downtime) : null;
    const whyDown = downtime ? '' : explainOutage(subject, group);
    const worst = downtime && worstRecovery(objectives, own, canFail);
    return {
      id: element.id,
      name: nameOfSubject(subject, group.paths),
      role: roleOf(subject, group.paths),
      sameAs: null,
      status,
      order: search.order,
      singlePointsOfFailure: points,
      cutSets: scenarios.map(({ elementIds }) => elementIds.toSorted()),
      scenarios,
      failures: own.map(({ recovery, ...outcome }) => {
        const seconds = takeovers.get(outcome.elementId);
        return {
          ...outcome,
          interruptionSeconds: recovery?.seconds ?? null,
          ...(seconds !== undefined && { takeoverSeconds: seconds }),
        };
      }),
      availability: unavailability === null ? null : 1 - unavailability,
      unavailability,
      unavailabilityWithTakeover: hasTakeover ? totalOf(estimate(true)) : null,
      staticUnavailability: downtime?.staticUnavailability ?? null,
      failoverUnavailability: downtime?.failoverUnavailability ?? null,
      truncationBound: bound,
      outagesPerYear: downtime?.outagesPerYear ?? null,
      contributions: downtime?.contributions ?? [],
      ...objectives,
      worstRtoSeconds: worst?.recovery?.seconds ?? null,
      worstRtoCauseId: worst?.elementId ?? null,
      worstRtoPhases: worst?.recovery?.phases ?? [],
      reasons: downtime ? reasons : { unavailability: whyDown, rtoSeconds: whyDown, rpoSeconds: whyDown },
      ...(!downtime && { rtoSeconds: null, rtoPhases: [], rpoSeconds: null }),
    };
  });
  return linkIdenticalClients(services, subjects, group.index);
}

/** Clients are identical if they have the same name and storage, or are in the same tier, and their downtimes differ by less than the rounding precision. */
function linkIdenticalClients(
  services: readonly Assessment[],
  subjects: readonly ReportSubject[],
  index: DesignIndex,
): Assessment[] {
  const firsts = new Map<string, Assessment[]>();
  return services.map((service, at) => {
    const subject = subjects[at];
    if (!subject || (service.role !== 'client' && service.role !== 'member')) return service;
    const { element, storageIds } = subject;
    const key = tiersOf(element, index)[0]?.id ?? JSON.stringify([element.type, element.name, storageIds]);
    const own = service.unavailability ?? 1;
    const known = firsts.get(key) ?? [];
    const first = known.find(({ unavailability }) => Math.abs((unavailability ?? 1) - own) <= own / 100);
    if (!first) firsts.set(key, [...known, service]);
    return { ...service, sameAs: first?.id ?? null };
  });
}

function totalOf({ staticUnavailability, failoverUnavailability }: Downtime): number {
  return Math.min(1, staticUnavailability + failoverUnavailability);
}

function explainOutage({ element: { id } }: ReportSubject, { simulation: { effects } }: GroupAnalysis): string {
  const [corrupted, stopped] = [effects['corrupts-data'].get(id), effects['prevents-start'].get(id)];
  if (corrupted !== undefined) return `Its data is corrupted even without a failure. ${corrupted}`;
  return ['It is not available even without a failure.', stopped ?? []].flat().join(' ');
}

type Objectives = Pick<ServiceResilience, 'activeServerId' | 'rtoSeconds' | 'rtoPhases' | 'rpoSeconds' | 'reasons'>;

/** The single failure with the longest interruption, by default the typical failure. Undefined if the typical failure is an outage. */
function worstRecovery(
  { activeServerId }: Pick<Objectives, 'activeServerId'>,
  outcomes: readonly Outcome[],
  canFail: (id: ElementId) => boolean,
): Outcome | undefined {
  const typical = outcomes.find(({ elementId }) => elementId === activeServerId);
  if (!typical?.recovery) return undefined;
  const secondsOf = ({ recovery }: Outcome): number => recovery?.seconds ?? 0;
  return outcomes
    .filter(({ elementId }) => canFail(elementId))
    .reduce((worst, next) => (secondsOf(next) > secondsOf(worst) ? next : worst), typical);
}

/** RTO for the worst loss of a server that the users or a tier rely on, and the worst RPO of the services. */
function compositeObjectives(
  subject: CompositeSubject,
  group: GroupAnalysis,
  outcomes: readonly Outcome[],
): Objectives {
  const { index } = group;
  const secondsOf = ({ recovery }: Outcome): number => recovery?.seconds ?? Number.MAX_VALUE;
  const [worst] = outcomes
    .filter(({ elementId }) => subject.serverIds.includes(elementId))
    .sort((a, b) => secondsOf(b) - secondsOf(a));
  const loss = compositeLoss(subject, group, (one) => typicalLoss(one, group));
  const whyDown = worst
    ? `It does not recover automatically from the loss of ${formatName(index, worst.elementId)}.`
    : 'It depends on no server of the design.';
  return {
    activeServerId: worst?.elementId ?? subject.element.id,
    rtoSeconds: worst?.recovery?.seconds ?? null,
    rtoPhases: worst?.recovery?.phases ?? [],
    rpoSeconds: loss.ok ? loss.value : null,
    reasons: {
      ...(!worst?.recovery && { rtoSeconds: whyDown }),
      ...(!loss.ok && { rpoSeconds: loss.error }),
    },
  };
}

/** RTO and RPO for the loss of the server that runs the subject. */
function recoveryObjectives(
  subject: ServiceSubject | StorageSubject,
  group: GroupAnalysis,
  outcomes: readonly Outcome[],
): Objectives {
  const serverId = activeServerOf(subject, group);
  const typical = outcomes.find(({ elementId }) => elementId === serverId);
  const recovery = typical?.recovery;
  const server = formatName(group.index, serverId);
  const loss = typicalLoss(subject, group);
  return {
    activeServerId: serverId,
    rtoSeconds: recovery?.seconds ?? null,
    rtoPhases: recovery?.phases ?? [],
    rpoSeconds: loss.ok ? loss.value : null,
    reasons: {
      ...(!recovery && {
        rtoSeconds: typical
          ? `It does not recover automatically from the loss of ${server}.`
          : 'The imported files do not show what serves it.',
      }),
      ...(!loss.ok && { rpoSeconds: loss.error }),
    },
  };
}

function activeServerOf(subject: ServiceSubject | StorageSubject, group: GroupAnalysis): ElementId {
  return hostOf(subject, group) ?? subject.serverIds[0] ?? subject.element.id;
}

function typicalLoss(subject: ServiceSubject | StorageSubject, group: GroupAnalysis): Estimate {
  return subjectLoss(subject, group, (id) => storageLoss(id, activeServerOf(subject, group), group));
}

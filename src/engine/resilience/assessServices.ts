import { memoizeText } from '#core/lazy.ts';
import type { Assumptions } from '#core/model/assumptions.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { countedCutSets } from '#core/resilience/countedCutSets.ts';
import {
  componentReliability,
  estimateDowntime,
  reliabilityOf,
  withTakeover,
  type Downtime,
  type Reliability,
} from '#core/resilience/downtime.ts';
import { truncationBound } from '#core/resilience/faultTree.ts';
import type { Component, ServiceResilience, SingleFailure } from '#core/resilience/report.ts';
import { isOutage } from '#core/resilience/serviceStatus.ts';
import { tiersOf } from '#kinds/common/index.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { outcomesOf, type SingleFailures } from './outcomes.ts';
import { recoveryObjectives, withoutBounds } from './recoveryObjectives.ts';
import type { GroupSearch } from './searchGroup.ts';
import { statusOf } from './serviceStatus.ts';
import { nameOfSubject, reportSubjectsOf, roleOf, type ReportSubject } from './subjects.ts';
import { isOfImpliedSite } from './withImplied.ts';

type Assessment = Omit<ServiceResilience, 'group'>;

export interface AssessmentInput {
  readonly search: GroupSearch;
  readonly singles: SingleFailures;
  readonly components: readonly Component[];
  readonly assumptions: Assumptions;
  /** The seconds after which an operator has ended an outage by switching to a standby, if that works. */
  takeoverSeconds(subject: ReportSubject, componentId: string): number | undefined;
}

const FAILURE_FIELDS = ['status', 'interruptionSeconds', 'isUnfenced', 'takeoverSeconds'] as const;

/** The figures for each service of a group. */
export function assessServices(
  group: GroupAnalysis,
  { search, singles, components, assumptions, takeoverSeconds }: AssessmentInput,
): Assessment[] {
  const subjects = reportSubjectsOf(group.paths);
  const byId = new Map(components.map((one) => [one.id, one]));
  const isListed = memoizeText((id) => !isOfImpliedSite(id));
  const reliabilityFor = (id: string, hasSiteLoss: boolean): Reliability => {
    const one = byId.get(id);
    const isCounted = one && (hasSiteLoss || (one.class !== 'site' && isListed(id)));
    return isCounted ? componentReliability(one, assumptions) : reliabilityOf(undefined, assumptions);
  };
  const bound = truncationBound(
    components.map(({ id }) => reliabilityFor(id, false).unavailability),
    search.order,
  );
  // Most failures do the same to most services. Shared objects keep a large report small, and quick to copy from a worker.
  const alike = memoizeText((): SingleFailure[] => []);
  const shared = (failure: SingleFailure): SingleFailure => {
    const known = alike(failure.elementId);
    const same = known.find((one) => FAILURE_FIELDS.every((field) => one[field] === failure[field]));
    if (!same) known.push(failure);
    return same ?? failure;
  };
  const services = subjects.map((subject, at): Assessment => {
    const own = outcomesOf(subject, group, singles);
    const status = statusOf(subject, group);
    const all = search.cutSets[at] ?? [];
    const points = all.flatMap(({ elementIds }) => (elementIds.length === 1 ? elementIds : []));
    const takeovers = new Map(
      points.flatMap((id) =>
        reliabilityFor(id, true).failuresPerHour > 0 ? [[id, takeoverSeconds(subject, id)]] : [],
      ),
    );
    const failures = own.map(({ elementId, status: after, recovery, isUnfenced }): SingleFailure => {
      const seconds = takeovers.get(elementId);
      return shared({
        elementId,
        status: after,
        interruptionSeconds: recovery?.seconds ?? null,
        ...(isUnfenced && { isUnfenced }),
        ...(seconds !== undefined && { takeoverSeconds: seconds }),
      });
    });
    const counted = countedCutSets({ scenarios: all, failures });
    const estimate = (hasSiteLoss: boolean, isTakenOver: boolean): Downtime | undefined =>
      isOutage(status)
        ? undefined
        : estimateDowntime(
            counted,
            own.flatMap(({ elementId, recovery, isUnfenced }) =>
              recovery && !isUnfenced && (recovery.seconds > 0 || recovery.isFailover)
                ? { componentId: elementId, ...recovery }
                : [],
            ),
            (id) => {
              const [plain, seconds] = [reliabilityFor(id, hasSiteLoss), takeovers.get(id)];
              return isTakenOver && seconds !== undefined ? withTakeover(plain, seconds, assumptions) : plain;
            },
            assumptions,
          );
    const downtime = estimate(false, false);
    const hasTakeover = [...takeovers.values()].some((seconds) => seconds !== undefined);
    const unavailability = totalOf(downtime);
    const scenarios = all.filter(({ elementIds }) => elementIds.every(isListed));
    const listed = own.filter(({ elementId }) => isListed(elementId));
    const objectives = recoveryObjectives(subject, group, listed, byId);
    return {
      id: subject.element.id,
      name: nameOfSubject(subject, group.paths),
      role: roleOf(subject, group.paths),
      sameAs: null,
      status,
      order: search.order,
      singlePointsOfFailure: points.filter(isListed),
      cutSets: scenarios.map(({ elementIds }) => elementIds.toSorted()),
      scenarios,
      failures: failures.filter(({ elementId }) => isListed(elementId)),
      availability: unavailability === null ? null : 1 - unavailability,
      unavailability,
      unavailabilityWithSiteLoss: totalOf(estimate(true, false)),
      unavailabilityWithTakeover: hasTakeover ? totalOf(estimate(false, true)) : null,
      unavailabilityWithSiteLossAndTakeover: hasTakeover ? totalOf(estimate(true, true)) : null,
      staticUnavailability: downtime?.staticUnavailability ?? null,
      failoverUnavailability: downtime?.failoverUnavailability ?? null,
      truncationBound: bound,
      outagesPerYear: downtime?.outagesPerYear ?? null,
      contributions: downtime?.contributions ?? [],
      ...(downtime ? objectives : withoutBounds(objectives, explainOutage(subject, group))),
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

function totalOf(downtime: Downtime | undefined): number | null {
  return downtime ? Math.min(1, downtime.staticUnavailability + downtime.failoverUnavailability) : null;
}

function explainOutage({ element: { id } }: ReportSubject, { simulation: { effects } }: GroupAnalysis): string {
  const [corrupted, stopped] = [effects['corrupts-data'].get(id), effects['prevents-start'].get(id)];
  if (corrupted !== undefined) return `Its data is corrupted even without a failure. ${corrupted}`;
  return ['It is not available even without a failure.', stopped ?? []].flat().join(' ');
}

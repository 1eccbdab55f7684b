import { memoizeText, once } from '#core/lazy.ts';
import type { Assumptions } from '#core/model/assumptions.ts';
import { describeDefects } from '#core/model/defect.ts';
import { shownTitle } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { incompleteElements } from '#core/model/unknownFields.ts';
import { assumptionsOf } from '#core/resilience/assumptions.ts';
import type { Capacity, Component, ResilienceReport, ServiceResilience, SiteLoss } from '#core/resilience/report.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { describeCaveat } from '#core/simulation/caveat.ts';
import { runSteps, type Steps } from '#core/steps.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { isFencingDisk, Site } from '#kinds/common/index.ts';
import type { Estimate } from '#kinds/contract/kindResilience.ts';
import { kinds } from '#kinds/index.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import type { Analysis } from '../analysis.ts';
import { findCaveats } from '../findCaveats.ts';
import { describeAssumed, listStandbys } from '../standbyStates.ts';
import { assessServices } from './assessServices.ts';
import { classOf, describeComponents, isPlaceholderHardware } from './components.ts';
import { dependencyWarnings } from './dependencyWarnings.ts';
import { simulateSingleFailures } from './outcomes.ts';
import { recoverFrom, type Comeback } from './recoverFrom.ts';
import { searchGroup, searchOrder, searchSize } from './searchGroup.ts';
import { isStandby, reportSubjectsOf, unfencedIsolationsOf, type ReportSubject } from './subjects.ts';
import { describeImpliedSite, isOfImpliedSite, withImplied } from './withImplied.ts';

export type Order = 1 | 2 | 3;

/** Finds the cut sets of every service up to an order, and estimates downtime, recovery and capacity. `given` has no events, and comes from
 * `engine.simulate`, so that it has the design's defects. */
export function analyzeResilience(
  given: Analysis,
  order: Order = 2,
  onProgress?: (done: number) => void,
): ResilienceReport {
  return runSteps(analyzeInSteps(given, order, onProgress));
}

/** Like `analyzeResilience`, with a pause after each simulated failure. */
export function* analyzeInSteps(
  given: Analysis,
  order: Order,
  onProgress?: (done: number) => void,
): Steps<ResilienceReport> {
  const healthy = withImplied(given);
  const assumptions = assumptionsOf(healthy.design);
  const groups = healthy.groups.filter(({ paths }) => reportSubjectsOf(paths).length > 0);
  const components = new Map<string, Component>();
  const caveats = findCaveats(given);
  const standbys = listStandbys(kinds, healthy.index);
  const comebackFrom = memoizeText((componentId) => recoverFrom(healthy, componentId, assumptions));
  const takeoverSeconds = (subject: ReportSubject, componentId: string): number | undefined => {
    const comeback = standbys.length === 0 ? undefined : comebackFrom(componentId)(subject);
    if (comeback?.outcome !== 'takeover') return undefined;
    return comeback.rto.ok ? comeback.rto.value : assumptions.manualRecoveryHours * 3_600;
  };
  const warnings = [
    ...describeDefects(healthy.defects),
    ...caveats.map(describeCaveat),
    ...dependencyWarnings(given.index),
  ];
  const incomplete = incompleteElements(healthy.index);
  if (incomplete.length > 0)
    warnings.push(`The estimates use placeholders for the unknown values of ${formatNames(incomplete)}.`);
  const invented = healthy.index.elements.filter((element) => isPlaceholderHardware(element, healthy.index));
  if (invented.length > 0) {
    warnings.push(
      `The imported files do not show the paths to the shared storage, so failures of ${formatNames(invented)} are not counted.`,
    );
  }
  const services: ServiceResilience[] = [];
  for (const [at, group] of groups.entries()) {
    const report = (done: number): void => onProgress?.((at + done) / groups.length);
    // The highest order takes nearly all of the time.
    const isSingle = searchOrder(group, order) === 1;
    const singles = yield* simulateSingleFailures(group, assumptions, isSingle ? report : undefined);
    const search = yield* searchGroup(group, order, singles, isSingle ? undefined : report);
    const splitIds = search.cutSets
      .flat()
      .flatMap(({ elementIds, status }) => (status === 'split-brain' && elementIds.length === 1 ? elementIds : []));
    const own = describeComponents(group, assumptions, [
      ...splitIds,
      ...reportSubjectsOf(group.paths).flatMap((subject) => unfencedIsolationsOf(subject, group)),
    ]);
    for (const component of own) if (!isOfImpliedSite(component.id)) components.set(component.id, component);
    const names = formatNames(reportSubjectsOf(group.paths).map(({ element }) => element));
    if (search.order < order) {
      warnings.push(
        `The cluster of ${names} has ${searchSize(group)} components, so it was searched only to order ${search.order}.`,
      );
    }
    if (search.isUnsettled) warnings.push(`A simulation did not converge. The results for ${names} may be wrong.`);
    for (const service of assessServices(group, { search, singles, components: own, assumptions, takeoverSeconds })) {
      services.push({ ...service, ...(isStandby(service.id, healthy.index) && { isStandby: true }), group: at });
      yield;
    }
  }
  const siteLosses = once(() => siteLossesOf(healthy, services, comebackFrom));
  return {
    title: shownTitle(healthy.design),
    order,
    defects: healthy.defects,
    services,
    // The search for a goal analyzes hundreds of designs, and does not read this.
    get siteLosses() {
      return siteLosses();
    },
    standbys: standbys.map((pair) => ({
      id: pair.element.id,
      name: pair.standby.name,
      ...(!pair.isConfigured && { remark: describeAssumed(pair) }),
    })),
    capacity: healthy.groups.flatMap(({ index, paths }) =>
      index.elements.flatMap((element) => capacityOf(element, paths, assumptions)),
    ),
    components: [...components.values()],
    implied: describeImpliedSite(given.index),
    unknownClasses: [...new Set(invented.flatMap((element) => classOf(element, healthy.index) ?? []))],
    assumptions,
    warnings,
    caveats,
  };
}

function siteLossesOf(
  { index, groups }: Analysis,
  services: readonly ServiceResilience[],
  comebackFrom: (componentId: string) => (subject: ReportSubject) => Comeback,
): SiteLoss[] {
  const working = new Set(services.flatMap((one) => (one.availability === null || one.isStandby ? [] : one.id)));
  const subjects = groups
    .flatMap(({ paths }) => reportSubjectsOf(paths))
    .filter(({ element }) => working.has(element.id));
  return index
    .all(Site)
    .filter(({ scale }) => scale === 'site')
    .flatMap((site) =>
      subjects.map((subject) => {
        const { rto, rpo, ...comeback } = comebackFrom(site.id)(subject);
        return {
          siteId: site.id,
          siteName: site.name,
          serviceId: subject.element.id,
          ...comeback,
          rtoSeconds: valueOf(rto),
          rpoSeconds: valueOf(rpo),
          reasons: reasonsOf({ rtoSeconds: rto, rpoSeconds: rpo }),
        };
      }),
    );
}

function valueOf(estimate: Estimate): number | null {
  return estimate.ok ? estimate.value : null;
}

function reasonsOf(estimates: Readonly<Record<string, Estimate>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(estimates).flatMap(([key, one]) => (one.ok ? [] : [[key, one.error]])));
}

function capacityOf(element: ElementBase, paths: PathContext, assumptions: Assumptions): Capacity[] {
  return resilienceOfKinds
    .flatMap((kind) => kind.capacity?.(element, paths, assumptions) ?? [])
    .filter(() => !isFencingDisk(element.id, paths))
    .map(({ rawBytes, usableBytes, resyncSeconds }) => ({
      id: element.id,
      name: element.name,
      rawBytes: valueOf(rawBytes),
      usableBytes: valueOf(usableBytes),
      resyncSeconds: valueOf(resyncSeconds),
      reasons: reasonsOf({ rawBytes, usableBytes, resyncSeconds }),
    }));
}

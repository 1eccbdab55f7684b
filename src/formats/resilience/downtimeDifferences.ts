import { groupBy } from '#core/model/groupBy.ts';
import type { ResilienceReport, ServiceResilience } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { formatDowntime, createNameLookup } from './figures.ts';

const MAX_CAUSES = 3;
/** A cause that explains less than this share of the difference is not named. */
const MIN_SHARE = 0.05;

type Side = readonly [service: ServiceResilience, report: ResilienceReport];

/** Names the components that give a service more downtime than it has in another design, the largest first. */
export function largerCauses(worse: Side, better: Side): string[] {
  const [causes, known] = [causesOf(...worse), causesOf(...better)];
  const difference = (worse[0].unavailability ?? 0) - (better[0].unavailability ?? 0);
  const sumOf = (some: readonly Cause[] = []): number => some.reduce((sum, one) => sum + one.unavailability, 0);
  return [...causes]
    .map(([key, own]) => ({ own, others: known.get(key) ?? [], more: sumOf(own) - sumOf(known.get(key)) }))
    .filter(({ more }) => difference > 0 && more > difference * MIN_SHARE)
    .sort((a, b) => b.more - a.more)
    .slice(0, MAX_CAUSES)
    .map(({ own, others, more }) => describeCause(own, others, more));
}

/** The main subject with the most downtime, or one whose downtime is unknown. */
export function worstServiceOf(report: ResilienceReport): ServiceResilience | undefined {
  return mainSubjects(report).toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1))[0];
}

interface Cause {
  readonly name: string;
  readonly unavailability: number;
  readonly isSinglePoint: boolean;
}

/** The unavailability that each component causes, by its class. Ids and names differ between designs. */
function causesOf(
  { contributions, singlePointsOfFailure }: ServiceResilience,
  report: ResilienceReport,
): ReadonlyMap<string, readonly Cause[]> {
  const nameOf = createNameLookup(report);
  const classes = new Map(report.components.map((one) => [one.id, one.class ?? one.name]));
  return groupBy(
    contributions.map(({ elementId, unavailability }) => ({
      elementId,
      name: nameOf(elementId),
      unavailability,
      isSinglePoint: singlePointsOfFailure.includes(elementId),
    })),
    ({ elementId }) => classes.get(elementId) ?? elementId,
  );
}

/** Names the components of one class that cost more than in the other design. Single points of failure stand for the rest. */
function describeCause(own: readonly Cause[], others: readonly Cause[], more: number): string {
  const costly = own.filter(
    ({ name, unavailability }) => unavailability > (others.find((one) => one.name === name)?.unavailability ?? 0),
  );
  const points = costly.filter(({ isSinglePoint }) => isSinglePoint);
  const names = joinFirstNames((points.length > 0 ? points : costly).map(({ name }) => name));
  return `${names} (${formatDowntime(more)}${points.length > 0 ? '' : ', in pauses and double failures'})`;
}

import { groupBy } from '#core/model/groupBy.ts';
import type { ResilienceReport, ServiceResilience } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import type { NamedReport } from './describeUnlike.ts';
import { formatDowntime, createNameLookup } from './figures.ts';

const MAX_CAUSES = 3;
/** A cause that explains less than this share of the difference is not named. */
const MIN_SHARE = 0.02;

/** How much more downtime than the best design each other one has, without and with site loss. */
export function explainDifferences(designs: readonly NamedReport[]): string[] {
  return [...differencesByCause(designs), ...differencesWithSiteLoss(designs)];
}

/** Empty if the loss of a site costs all designs the same. */
function differencesWithSiteLoss(designs: readonly NamedReport[]): string[] {
  const [best, ...others] = designs
    .flatMap(({ name, report }) => {
      const worst = worstServiceOf(report)?.unavailability ?? null;
      const total = Math.max(...mainSubjects(report).map((one) => one.unavailabilityWithSiteLoss ?? 1));
      return worst === null ? [] : { name, total, cost: formatDowntime(total - worst) };
    })
    .sort((a, b) => a.total - b.total);
  return others.flatMap(({ name, total, cost }) =>
    best && cost !== best.cost
      ? `With site loss, ${name} has ${formatDowntime(total - best.total)} more downtime per year than ${best.name}.`
      : [],
  );
}

/** For each design except the best, names the components that give its worst service more downtime than the best design's. */
function differencesByCause(designs: readonly NamedReport[]): string[] {
  const [best, ...others] = designs
    .flatMap((side) => {
      const service = worstServiceOf(side.report);
      return !service || service.unavailability === null
        ? []
        : [{ name: side.name, total: service.unavailability, causes: causesOf(service, side.report) }];
    })
    .sort((a, b) => a.total - b.total);
  if (!best) return [];
  return others
    .filter(({ total }) => total > best.total)
    .map(({ name, total, causes }) => {
      const sumOf = (some: readonly Cause[] = []): number => some.reduce((sum, one) => sum + one.unavailability, 0);
      const larger = [...causes]
        .map(([key, own]) => ({
          own,
          others: best.causes.get(key) ?? [],
          more: sumOf(own) - sumOf(best.causes.get(key)),
        }))
        .filter(({ more }) => more > (total - best.total) * MIN_SHARE)
        .sort((a, b) => b.more - a.more)
        .slice(0, MAX_CAUSES)
        .map(({ own, others: theirs, more }) => describeCause(own, theirs, more));
      const why = larger.length === 0 ? '' : ` Largest causes: ${larger.join('; ')}.`;
      return `${name} has ${formatDowntime(total - best.total)} more downtime per year than ${best.name}.${why}`;
    });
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

/** Names the components of one class that cost more than in the other design, and says how they cause downtime. */
function describeCause(own: readonly Cause[], others: readonly Cause[], more: number): string {
  const costly = own.filter(
    ({ name, unavailability }) => unavailability > (others.find((one) => one.name === name)?.unavailability ?? 0),
  );
  const points = costly.filter(({ isSinglePoint }) => isSinglePoint);
  const how =
    points.length > 0
      ? 'single point of failure'
      : own.length > others.length
        ? 'more parts whose failure interrupts the service, or stops it together with another'
        : 'longer interruptions or more double failures';
  const names = joinFirstNames((points.length > 0 ? points : costly).map(({ name }) => name));
  return `${names} (+${formatDowntime(more)}, ${how})`;
}

import type { ComponentClass } from '../model/assumptions.ts';
import type { ElementId } from '../model/element.ts';
import type { Goal, Survivable } from '../model/goal.ts';
import { countedPoints } from './countedCutSets.ts';
import { HOURS_PER_YEAR } from './downtime.ts';
import { NO_DATA, type ResilienceReport, type ServiceResilience } from './report.ts';
import { mainSubjects } from './reportRows.ts';

export const MINUTES_PER_YEAR = HOURS_PER_YEAR * 60;

/** One criterion of a goal that one service misses. */
export type Shortfall = { readonly service: ServiceResilience } & (
  | {
      readonly criterion: 'downtime' | 'rto' | 'rpo';
      /** The limit that the goal sets: in minutes per year for the downtime, and otherwise in seconds. */
      readonly limit: number;
      /** The value that the design achieves, in the unit of `limit`. Null if the analysis cannot determine an upper bound. */
      readonly actual: number | null;
    }
  | {
      readonly criterion: Survivable;
      /** The single points of failure of that type. Empty if the service is down anyway, or if its sites or switches are unknown. */
      readonly causeIds: readonly ElementId[];
    }
);

/** The component classes for each type of loss that a goal can name. A network without specified switches counts as one switch. */
const CLASSES: Readonly<Record<Survivable, readonly ComponentClass[]>> = {
  server: ['server', 'hypervisor'],
  switch: ['switch', 'network'],
  site: ['site'],
};

/** The ways in which a design misses its goal. An unknown value counts as a miss. Clients are not assessed. */
export function findShortfalls(goal: Goal, report: ResilienceReport): readonly Shortfall[] {
  const classes = new Map(report.components.map((component) => [component.id, component.class]));
  const withoutSite = new Set(report.components.flatMap(({ id, lacksSite }) => (lacksSite ? id : [])));
  return mainSubjects(report).flatMap((service): readonly Shortfall[] => {
    const { unavailability, worstRtoSeconds, rpoSeconds, reasons, failures } = service;
    const figures = [
      ['downtime', goal.maxDowntimeMinutes, unavailability === null ? null : unavailability * MINUTES_PER_YEAR],
      ['rto', goal.maxRtoSeconds, worstRtoSeconds],
      // Otherwise a design would meet the goal by giving up a slow failover.
      ['rto', goal.maxRtoSeconds, service.missedFailovers.length > 0 ? null : 0],
      ['rpo', goal.maxRpoSeconds, reasons.rpoSeconds === NO_DATA ? 0 : rpoSeconds],
    ] as const;
    const isUnknown: Readonly<Record<Survivable, boolean>> = {
      server: false,
      switch: report.unknownClasses.includes('switch'),
      site: failures.some(({ elementId, status }) => withoutSite.has(elementId) && status !== 'available'),
    };
    return [
      ...figures.flatMap(([criterion, limit, actual]) =>
        limit !== undefined && (actual === null || actual > limit) ? { service, criterion, limit, actual } : [],
      ),
      ...[...new Set(goal.survives)].flatMap((criterion) => {
        const causeIds = countedPoints(service).filter((id) =>
          CLASSES[criterion].some((one) => one === classes.get(id)),
        );
        const isMissed = causeIds.length > 0 || unavailability === null || isUnknown[criterion];
        return isMissed ? { service, criterion, causeIds } : [];
      }),
    ];
  });
}

/** The value that replaces an unknown result: a year of downtime, in minutes. */
const UNBOUNDED = MINUTES_PER_YEAR;

/** How far a design is from its goal. It is 0 if the goal is met, and otherwise only serves to rank designs. */
export function distanceFromGoal(shortfalls: readonly Shortfall[]): number {
  return shortfalls.reduce(
    (sum, one) =>
      sum +
      ('causeIds' in one
        ? Math.max(1, one.causeIds.length)
        : Math.log1p(((one.actual ?? one.limit + UNBOUNDED) - one.limit) / (one.limit + 1))),
    0,
  );
}

import { once } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Component, ServiceResilience, SingleFailure } from '#core/resilience/report.ts';
import { isOutage } from '#core/resilience/serviceStatus.ts';
import { formatName, joinFirstNames, joinNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import { recoverFrom } from '#engine/resilience/recoverFrom.ts';
import { reportSubjectsOf } from '#engine/resilience/subjects.ts';
import { standbyStates } from '#engine/standbyStates.ts';
import { formatDuration } from '#formats/resilience/figures.ts';
import { describeLag, describeLoss } from './dataAtRisk.ts';
import type { Facts } from './facts.ts';

/** Failures with the same effect. */
export interface FailureRow {
  readonly components: readonly Component[];
  readonly effect: string;
  readonly pause: string;
  readonly dataAtRisk: string;
}

/** What one failure does to one service. */
interface Impact extends SingleFailure {
  readonly service: ServiceResilience;
}

const ALL = 'all services';

/** With more rows than these, services are counted instead of named, so that like clusters share their rows. */
const MAX_NAMED_ROWS = 24;

/** The services whose fate the document reports. A tier stands for its members. */
export function reportedServices({ report }: Pick<Facts, 'report'>): readonly ServiceResilience[] {
  return report.services.filter(
    ({ role, isStandby, availability }) => role !== 'member' && !isStandby && availability !== null,
  );
}

/** True for hardware, locations, boxes and network partitions. The failure of a logical element, such as a LUN, is left to the appendix. */
export function isReported(
  { id, class: sort, remark, isStated }: Component,
  { healthy }: Pick<Facts, 'healthy'>,
): boolean {
  return sort !== null || remark !== undefined || isStated === true || (healthy.index.get(id)?.type ?? 'box') === 'box';
}

/** The single failures in rows, the worst first. */
export function failureRows(facts: Facts): readonly FailureRow[] {
  // Clients on different servers share a name, and so a row.
  const services = reportedServices(facts).map((one) =>
    one.role === 'client' ? { ...one, name: formatName(facts.healthy.index, one.id) } : one,
  );
  const impacts = groupBy(
    services.flatMap((service) => service.failures.map((one): Impact => ({ ...one, service }))),
    ({ elementId }) => elementId,
  );
  const failures = facts.report.components.flatMap((component) => {
    const own = impacts.get(component.id);
    return own && isReported(component, facts) ? assess(component, own, facts) : [];
  });
  const namesakes = groupBy(services, ({ name }) => name);
  const count = (some: readonly ServiceResilience[]): string =>
    some.length === services.length ? ALL : `${some.length} of ${services.length} services`;
  const name = (some: readonly ServiceResilience[]): string => {
    if (some.length === services.length && some.length > 1) return ALL;
    const spared = services.filter((one) => !some.includes(one));
    if (some.length > 2 && spared.length === 1 && namesakes.get(spared[0]?.name ?? '')?.length === 1)
      return `all services but ${spared[0]?.name}`;
    const names = [...groupBy(some, (one) => one.name)].map(([text, { length }]) => {
      const all = namesakes.get(text)?.length;
      return length === all ? text : `${text} (${length} of ${all} instances)`;
    });
    return joinFirstNames(names, MAX_LISTED);
  };
  const rowsWith = (describe: typeof name): FailureRow[] =>
    [
      ...groupBy(
        failures.toSorted((a, b) => b.rank - a.rank),
        (one) => [one.effect(describe), one.pause, one.dataAtRisk].join('\n'),
      ).values(),
    ].map((alike) => ({
      ...alike[0],
      components: alike.map(({ component }) => component),
      effect: alike[0].effect(describe),
    }));
  const named = rowsWith(name);
  return named.length > MAX_NAMED_ROWS ? rowsWith(count) : named;
}

interface Assessment extends Pick<FailureRow, 'pause' | 'dataAtRisk'> {
  readonly component: Component;
  /** Higher for worse failures. */
  readonly rank: number;
  effect(describe: (services: readonly ServiceResilience[]) => string): string;
}

function assess(component: Component, impacts: readonly Impact[], { engine, healthy, report }: Facts): Assessment {
  const subjectOf = ({ service: { id } }: Impact) =>
    reportSubjectsOf(healthy.groupOf(id).paths).filter(({ element }) => element.id === id);
  const stopped = impacts.filter(({ status }) => isOutage(status));
  const paused = impacts.filter(({ interruptionSeconds }) => interruptionSeconds);
  const seconds = Math.max(0, ...paused.map(({ interruptionSeconds }) => interruptionSeconds ?? 0));
  const comebackOf = once(() => recoverFrom(healthy, component.id, report.assumptions));
  const comebacks =
    report.standbys.length === 0
      ? []
      : stopped.flatMap((impact) => subjectOf(impact).map((one) => ({ impact, ...comebackOf()(one) })));
  // Only for a lost site is it worth setting up by hand what the standby lacks. A lost network leaves the standby out of reach too.
  const switched = comebacks.filter(
    ({ outcome }) => outcome === 'takeover' || (outcome === 'rebuild' && component.class === 'site'),
  );
  const targets = joinNames([
    ...new Set(
      report.standbys
        .filter(({ id }) => switched.some(({ standbyIds }) => standbyIds.includes(id)))
        .map(({ name }) => name),
    ),
  ]);
  const takeoverTime = switched.some(({ rto }) => !rto.ok)
    ? 'time not known'
    : formatDuration(Math.max(0, ...switched.map(({ rto }) => (rto.ok ? rto.value : 0))));
  const hit = [...stopped, ...paused].flatMap(subjectOf);
  const servicesOf = (some: readonly Impact[]): ServiceResilience[] => some.map(({ service }) => service);
  const repairTime = component.class ? ` (about ${report.assumptions[`${component.class}MttrHours`]}\u00a0h)` : '';
  const outage = `until it is repaired${repairTime}${switched.length > 0 ? ` or an operator has switched (${takeoverTime})` : ''}`;
  const isUniform = paused.every((one) => formatDuration(one.interruptionSeconds) === formatDuration(seconds));
  const pause = `${isUniform ? '' : 'up to '}${formatDuration(seconds)}`;
  const losesStandby =
    hit.length === 0 &&
    report.standbys.length > 0 &&
    standbyStates(engine.kinds, healthy.replay([eventOfComponent(component.id)])).some(({ phase }) => phase === 'lost');
  const isLessRedundant = losesStandby || impacts.some(({ status }) => status === 'degraded');
  return {
    component,
    rank: stopped.length * 1e9 + seconds,
    effect: (describe) =>
      [
        stopped.length > 0 && `Outage of ${describe(servicesOf(stopped))}.`,
        switched.length > 0 &&
          (switched.length === stopped.length
            ? `An operator can switch to ${targets}.`
            : `An operator can switch ${describe(servicesOf(switched.map(({ impact }) => impact)))} to ${targets}.`),
        switched.some(({ outcome }) => outcome === 'rebuild') &&
          'What the standby does not start has to be set up by hand.',
        paused.length > 0 &&
          `Pause of ${stopped.length > 0 && describe(servicesOf([...stopped, ...paused])) === ALL ? 'the other services' : describe(servicesOf(paused))}.`,
        stopped.length + paused.length === 0 &&
          (isLessRedundant ? 'No interruption, but less redundancy.' : 'No interruption.'),
      ]
        .filter(Boolean)
        .join(' '),
    pause:
      stopped.length === 0
        ? paused.length === 0
          ? 'none'
          : pause
        : paused.length === 0
          ? outage
          : `outage ${outage}; pause ${pause}`,
    dataAtRisk:
      switched.length > 0 && switched.length === stopped.length
        ? describeLag(switched.map(({ rpo }) => rpo))
        : [
            describeLoss(
              component,
              hit,
              impacts.map(({ status }) => status),
              healthy,
            ),
            ...(switched.length > 0 ? [describeLag(switched.map(({ rpo }) => rpo))] : []),
          ].join('; '),
  };
}

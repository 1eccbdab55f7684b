import type { ElementId } from '#core/model/element.ts';
import type { CutSet } from '#core/resilience/cutSets.ts';
import { HOURS_PER_YEAR } from '#core/resilience/downtime.ts';
import {
  PHASE_LABELS,
  type RecoveryPhase,
  type ResilienceReport,
  type ServiceResilience,
  type SingleFailure,
} from '#core/resilience/report.ts';
import { STATUS_LABELS } from '#core/resilience/serviceStatus.ts';
import type { StackedBar } from '../document.ts';

const UNKNOWN = 'unknown';
const MAX_DECIMALS = 7;
const SIZE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

const PHASE_COLORS: Readonly<Record<RecoveryPhase['phase'], string>> = {
  detection: '#4477aa',
  membership: '#66ccee',
  quorum: '#44aa99',
  fencing: '#ee6677',
  stop: '#999933',
  promotion: '#aa3377',
  mount: '#ccbb44',
  locks: '#332288',
  retry: '#882255',
  start: '#228833',
  clients: '#888888',
  stall: '#ee7733',
};

/** Formats a number with two significant digits, which is all the precision that the assumptions support. */
export function formatNumber(value: number): string {
  return value !== 0 && value < 0.001 ? value.toExponential(1) : String(Number(value.toPrecision(2)));
}

export function formatDuration(seconds: number | null): string {
  if (seconds === null) return UNKNOWN;
  if (seconds < 180) return `${seconds < 10 ? formatNumber(seconds) : Math.round(seconds)} s`;
  return seconds < 36_000 ? `${formatNumber(seconds / 60)} min` : `${formatNumber(seconds / 3_600)} h`;
}

/** In percent, with two significant digits of the unavailability: "99.987%". */
export function formatAvailability(availability: number | null): string {
  if (availability === null) return UNKNOWN;
  const lost = Number(((1 - availability) * 100).toPrecision(2));
  if (lost === 0) return '100%';
  const decimals = Math.min(MAX_DECIMALS, Math.max(0, 1 - Math.floor(Math.log10(lost))));
  return `${Math.min(100 - lost, 100 - 10 ** -MAX_DECIMALS).toFixed(decimals)}%`;
}

/** How often an outage occurs: "every 3.5 years". */
export function formatOutageInterval(outagesPerYear: number | null): string {
  if (outagesPerYear === null) return UNKNOWN;
  if (outagesPerYear === 0) return 'never';
  const [count, unit] =
    outagesPerYear <= 1
      ? [1 / outagesPerYear, 'year']
      : outagesPerYear <= 12
        ? [12 / outagesPerYear, 'month']
        : [365 / outagesPerYear, 'day'];
  const rounded = formatNumber(count);
  return rounded === '1' ? `every ${unit}` : `every ${rounded} ${unit}s`;
}

/** The worst RTO with its cause: "98 s (North)". */
export function formatWorstRto({ worstRtoSeconds, worstRtoCauseId }: ServiceResilience, nameOf: NameOf): string {
  return worstRtoCauseId === null ? UNKNOWN : `${formatDuration(worstRtoSeconds)} (${nameOf(worstRtoCauseId)})`;
}

/** An unavailability as time per year. Always in minutes, so that figures can be compared. */
export function formatDowntime(unavailability: number | null): string {
  return unavailability === null ? UNKNOWN : `${formatNumber(unavailability * HOURS_PER_YEAR * 60)} min`;
}

type Downtimes = Pick<ServiceResilience, 'unavailability' | 'unavailabilityWithSiteLoss'>;

/** The two downtimes of a service: "65 min (210 min with site loss)". */
export function formatDowntimes({ unavailability, unavailabilityWithSiteLoss }: Downtimes): string {
  if (unavailability === null) return UNKNOWN;
  return `${formatDowntime(unavailability)} (${formatDowntime(unavailabilityWithSiteLoss)} with site loss)`;
}

/** The downtimes if an operator switches to a standby wherever that ends an outage. */
export function afterTakeover(service: ServiceResilience): Downtimes {
  return {
    unavailability: service.unavailabilityWithTakeover ?? service.unavailability,
    unavailabilityWithSiteLoss: service.unavailabilityWithSiteLossAndTakeover ?? service.unavailabilityWithSiteLoss,
  };
}

export function formatCapacity(bytes: number | null): string {
  if (bytes === null) return UNKNOWN;
  const power = Math.max(
    0,
    SIZE_UNITS.findLastIndex((_, at) => bytes >= 1_024 ** at),
  );
  return `${Number((bytes / 1_024 ** power).toPrecision(3))} ${SIZE_UNITS[power]}`;
}

/** A cell of the failure matrix. */
export function formatOutcome({ status, interruptionSeconds }: SingleFailure): string {
  return interruptionSeconds
    ? `${formatDuration(interruptionSeconds)} pause, then ${STATUS_LABELS[status]}`
    : STATUS_LABELS[status];
}

export type NameOf = (id: ElementId) => string;

export function createNameLookup({ components, services }: ResilienceReport): NameOf {
  const names = new Map([...services, ...components].map(({ id, name }) => [id, name]));
  return (id) => names.get(id) ?? id;
}

/** Returns the remark that qualifies a component as a single point of failure, if it has one. */
export function createRemarkLookup({ components }: ResilienceReport): (id: string) => string | undefined {
  const remarks = new Map(components.map(({ id, remark }) => [id, remark]));
  return (id) => remarks.get(id);
}

export function formatCutSet({ elementIds, dependsOnOrder }: CutSet, nameOf: NameOf): string {
  return elementIds.map(nameOf).join(dependsOnOrder ? ', then ' : ' + ');
}

export function rtoBar(phases: readonly RecoveryPhase[]): StackedBar {
  return {
    type: 'bar',
    parts: phases.map(({ phase, seconds, basis }) => ({
      label: `${PHASE_LABELS[phase]}: ${formatDuration(seconds)} (${basis})`,
      value: seconds,
      color: PHASE_COLORS[phase],
    })),
  };
}

import {
  NO_DATA,
  type Capacity,
  type ResilienceReport,
  type ServiceResilience,
  type SiteLoss,
} from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import type { ServiceStatus } from '#core/resilience/serviceStatus.ts';
import type { Block, Section } from '../document.ts';
import { describeUnlike, type NamedReport } from './describeUnlike.ts';
import { explainDifferences } from './downtimeDifferences.ts';
import {
  afterTakeover,
  formatAvailability,
  formatCapacity,
  formatDowntime,
  formatDuration,
  createNameLookup,
} from './figures.ts';
import { ESTIMATE_NOTE } from './reportSections.ts';

const TAKEOVER = 'with a takeover';

type Row = readonly [label: string, valueOf: (report: ResilienceReport) => string];

/** Compares several designs side by side: overall, and for each service name that occurs in more than one design. */
export function comparisonSections(designs: readonly NamedReport[]): Section[] {
  const hasStandby = designs.some(({ report }) => report.standbys.length > 0);
  const table = (rows: readonly Row[]): Block => ({
    type: 'table',
    rows: [
      ['Figure', ...designs.map(({ name }) => name)],
      ...rows
        .filter(([label]) => hasStandby || !label.includes(TAKEOVER))
        .map(([label, valueOf]) => [label, ...designs.map(({ report }) => valueOf(report))]),
    ],
  });
  const paragraph = (text: string): Block => ({ type: 'paragraph', text });
  const names = designs.flatMap(({ report }) => [...new Set(report.services.map(({ name }) => name))]);
  const common = [...new Set(names.filter((name, at) => names.indexOf(name) !== at))];
  const notes = [
    ...designs.flatMap(({ name, report }) => report.warnings.map((warning) => `${name}: ${warning}`)),
    ESTIMATE_NOTE,
    ...describeUnlike(designs),
  ];
  const byService = common.flatMap((name) =>
    serviceRows(`${name}: `, ({ services }) => services.filter((service) => service.name === name)),
  );
  return [
    {
      title: 'Designs',
      blocks: [...notes.map(paragraph), table(DESIGN_ROWS), ...explainDifferences(designs).map(paragraph)],
    },
    ...(byService.length === 0 ? [] : [{ title: 'Services', blocks: [table(byService)] }]),
  ];
}

const DESIGN_ROWS: readonly Row[] = [
  ...serviceRows('Worst service: ', mainSubjects),
  ['Single points of failure', (report) => namePoints(report).join(', ') || 'none'],
  ['Cut sets that lose data', (report) => countCutSets(report, 'data-lost')],
  ['Cut sets that cause a split brain', (report) => countCutSets(report, 'split-brain')],
  ['Servers', ({ components }) => String(components.filter((one) => one.class === 'server').length)],
  ['Raw capacity', ({ capacity }) => formatCapacity(sumOf(capacity, 'rawBytes'))],
  ['Usable capacity', ({ capacity }) => formatCapacity(sumOf(capacity, 'usableBytes'))],
  [
    'Longest full resync',
    ({ capacity }) => formatDuration(largest(capacity.map(({ resyncSeconds }) => resyncSeconds))),
  ],
];

function serviceRows(prefix: string, pick: (report: ResilienceReport) => readonly ServiceResilience[]): Row[] {
  const row = (
    label: string,
    valueOf: (service: ServiceResilience, report: ResilienceReport) => number | null,
    format: (value: number | null) => string,
  ): Row => [
    `${prefix}${label}`,
    (report) =>
      pick(report).length === 0
        ? 'not in the design'
        : format(largest(pick(report).map((service) => valueOf(service, report)))),
  ];
  return [
    row(
      'availability',
      (one) => one.unavailability,
      (value) => formatAvailability(value === null ? null : 1 - value),
    ),
    row('downtime per year', (one) => one.unavailability, formatDowntime),
    row('downtime with site loss', (one) => one.unavailabilityWithSiteLoss, formatDowntime),
    row(`downtime per year ${TAKEOVER}`, (one) => afterTakeover(one).unavailability, formatDowntime),
    row(`downtime with site loss, ${TAKEOVER}`, (one) => afterTakeover(one).unavailabilityWithSiteLoss, formatDowntime),
    row('RTO', (one) => one.rtoSeconds, formatDuration),
    row('worst RTO', (one) => one.worstRtoSeconds, formatDuration),
    row('RPO', (one) => one.rpoSeconds, formatDuration),
    row(
      'site-loss RTO',
      ({ id }, report) =>
        largest(siteLossesOf(id, report).map((one) => (one.outcome === 'stops' ? Infinity : one.rtoSeconds))),
      (value) => (value === Infinity ? 'until the site is back' : formatDuration(value)),
    ),
    row(
      'site-loss RPO',
      ({ id }, report) =>
        largest(siteLossesOf(id, report).map((one) => (one.reasons.rpoSeconds === NO_DATA ? 0 : one.rpoSeconds))),
      formatDuration,
    ),
  ];
}

/** They include an implied site, so that no design looks better for not naming its own. */
function namePoints(report: ResilienceReport): readonly string[] {
  const [main, nameOf] = [mainSubjects(report), createNameLookup(report)];
  const sites = main
    .flatMap(({ id }) => siteLossesOf(id, report))
    .filter(
      ({ siteId, outcome }) =>
        report.implied.some(({ id }) => id === siteId) && !['continues', 'failover'].includes(outcome),
    );
  return [...new Set(main.flatMap((one) => one.singlePointsOfFailure))].map(nameOf).concat(sites[0]?.siteName ?? []);
}

function siteLossesOf(id: string, { siteLosses }: ResilienceReport): readonly SiteLoss[] {
  return siteLosses.filter(({ serviceId }) => serviceId === id);
}

function countCutSets({ services }: ResilienceReport, wanted: ServiceStatus): string {
  const matching = services.flatMap(({ scenarios }) => scenarios.filter(({ status }) => status === wanted));
  return String(new Set(matching.map(({ elementIds }) => elementIds.toSorted().join(' '))).size);
}

/** The maximum of the values. Null if any value is unknown or the list is empty. */
function largest(values: readonly (number | null)[]): number | null {
  return values.length === 0 || values.includes(null)
    ? null
    : values.reduce((most: number, value) => Math.max(most, value ?? 0), 0);
}

function sumOf(capacity: readonly Capacity[], key: 'rawBytes' | 'usableBytes'): number | null {
  const values = capacity.map((one) => one[key]);
  return values.length === 0 || values.includes(null)
    ? null
    : values.reduce((sum: number, value) => sum + (value ?? 0), 0);
}

/** The figures that decide between types of storage, a row each. */
export function storageFigures(reports: readonly (ResilienceReport | undefined)[]): string[][] {
  return DESIGN_ROWS.filter(([label]) => /(per year|with site loss)$|: RTO|Single points|capacity/.test(label)).map(
    ([label, valueOf]) => [label, ...reports.map((report) => (report ? valueOf(report) : '…'))],
  );
}

import { COMPONENT_CLASSES, RECOVERY_KEYS, type ComponentClass } from '#core/model/assumptions.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { COMPONENTS, RECOVERY } from '#core/resilience/assumptions.ts';
import { HOURS_PER_YEAR } from '#core/resilience/downtime.ts';
import type { ResilienceReport, ServiceResilience } from '#core/resilience/report.ts';
import { reportRows } from '#core/resilience/reportRows.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { paragraph, table, type Block, type Section } from '../document.ts';
import { CUT_SET_HEADER, cutSetRows, ORDER_NOTE } from './cutSetRows.ts';
import {
  formatAvailability,
  formatCapacity,
  afterTakeover,
  formatDowntime,
  formatDowntimes,
  formatDuration,
  formatOutageInterval,
  formatOutcome,
  formatWorstRto,
  createNameLookup,
  createRemarkLookup,
  rtoBar,
  type NameOf,
} from './figures.ts';

export const ESTIMATE_NOTE =
  'These figures are estimates from the assumptions. They leave out planned maintenance, software faults and operator errors. Recovery times assume that a server starts each resource group at once, but a busy one starts them one after the other.';

export const CLIENT_NOTE =
  'The figures of a client include the failures of its own server. Those of its storage do not.';

export const UNFENCED_NOTE =
  'Without fencing or quorum, a server that seems lost may still write, so the figures count that as a split brain.';

/** The most components that are listed for a service. The JSON output lists all. */
const MAX_RANKED = 5;

/** The whole analysis, with the cut sets as an appendix. */
export function resilienceSections(report: ResilienceReport): Section[] {
  const nameOf = createNameLookup(report);
  if (report.services.length === 0) {
    return [
      { title: 'Resilience', blocks: [paragraph('The design has no service, mount or storage to analyze.')] },
      ...capacitySections(report),
    ];
  }
  const rows = reportRows(report);
  const remarkOf = createRemarkLookup(report);
  const describePoint: NameOf = (id) => (remarkOf(id) === undefined ? nameOf(id) : `${nameOf(id)} (${remarkOf(id)})`);
  // Services of one resource group have the same results.
  const alike = groupBy(rows, (service) => JSON.stringify(serviceBlocks(service, nameOf, describePoint)));
  return [
    {
      title: 'Resilience',
      blocks: [
        ...[...report.warnings, ESTIMATE_NOTE].map(paragraph),
        ...summaryBlocks(report),
        ...siteNotes(report).map(paragraph),
        ...[...alike.values()].flatMap((services): Block[] => [
          { type: 'heading', text: services.map(({ name }) => name).join(', ') },
          ...serviceBlocks(services[0], nameOf, describePoint),
        ]),
      ],
    },
    matrixSection(report),
    ...capacitySections(report),
    assumptionSection(report),
    cutSetSection(report),
  ];
}

export function matrixSection(report: ResilienceReport): Section {
  const groups = [...groupBy(reportRows(report), ({ group }) => group).values()];
  const nameOf = createNameLookup(report);
  return { title: 'Effect of each single failure', blocks: groups.map((services) => matrixOf(services, nameOf)) };
}

export function cutSetSection(report: ResilienceReport): Section {
  const [rows, nameOf] = [reportRows(report), createNameLookup(report)];
  const tables = rows.map(({ name, scenarios }) => ({ name, cutSets: cutSetRows(scenarios, nameOf) }));
  const blocks = [...groupBy(tables, ({ cutSets }) => JSON.stringify(cutSets)).values()].flatMap((alike): Block[] => [
    { type: 'heading', text: alike.map(({ name }) => name).join(', ') },
    ...(alike[0].cutSets.length === 0 ? [paragraph('None.')] : table(CUT_SET_HEADER, alike[0].cutSets)),
  ]);
  const isOrdered = rows.some(({ scenarios }) => scenarios.some(({ dependsOnOrder }) => dependsOnOrder));
  return {
    title: 'Appendix: minimal cut sets',
    startsPage: true,
    blocks: [...blocks, ...(isOrdered ? [paragraph(ORDER_NOTE)] : [])],
  };
}

/** What the figures assume about the locations and power feeds that the design does not specify. */
export function siteNotes(report: ResilienceReport): readonly string[] {
  const lacking = unspecifiedDomains(report);
  return [
    ...report.implied.map(({ message }) => `${message} Only the downtime with site loss includes it.`),
    ...(lacking.length > 0
      ? [`Failures of ${joinNames(lacking)} are not counted, because the design specifies none.`]
      : []),
  ];
}

const DOMAINS = { room: 'rooms', rack: 'racks', powerFeed: 'power feeds' } as const;

export function unspecifiedDomains({ components }: ResilienceReport): readonly string[] {
  return Object.entries(DOMAINS).flatMap(([sort, name]) => (components.some((one) => one.class === sort) ? [] : name));
}

/** One row of figures for each service, storage and set of identical clients. Equal rows are merged. */
export function summaryBlocks(report: ResilienceReport, rows = reportRows(report)): Block[] {
  const nameOf = createNameLookup(report);
  const hasTakeover = rows.some(({ unavailabilityWithTakeover }) => unavailabilityWithTakeover !== null);
  const header = [
    'Service',
    'Availability',
    'Downtime per year',
    'With site loss',
    ...(hasTakeover ? ['With a takeover'] : []),
    'An outage',
    'Typical RTO',
    'Worst RTO',
    'RPO',
  ];
  const figures = rows.map((service) => [
    service.name,
    formatAvailability(service.availability),
    formatDowntime(service.unavailability),
    formatDowntime(service.unavailabilityWithSiteLoss),
    ...(hasTakeover ? [formatDowntimes(afterTakeover(service))] : []),
    formatOutageInterval(service.outagesPerYear),
    formatDuration(service.rtoSeconds),
    formatWorstRto(service, nameOf),
    formatDuration(service.rpoSeconds),
  ]);
  const merged = [...groupBy(figures, (row) => row.slice(1).join('\n')).values()].map((alike) => [
    [...new Set(alike.map(([name]) => name))].join(', '),
    ...alike[0].slice(1),
  ]);
  return [...table(header, merged), ...(rows.some(({ role }) => role === 'client') ? [paragraph(CLIENT_NOTE)] : [])];
}

/** What a standby gains, for a service that has a downtime with a takeover. */
export function describeTakeover(service: ServiceResilience): string {
  return `If an operator switches to the standby wherever that ends an outage, the downtime per year is ${formatDowntimes(afterTakeover(service))}.`;
}

/** How the downtime is made up, and how much the search may have missed. */
export function explainDowntime(service: ServiceResilience): string {
  const { staticUnavailability, failoverUnavailability, truncationBound, order, reasons, scenarios } = service;
  if (reasons.unavailability !== undefined) return reasons.unavailability;
  const splits = scenarios.filter(({ status }) => status === 'split-brain').length;
  return (
    `Per year: ${formatDowntime(staticUnavailability)} waiting for repairs, and ${formatDowntime(failoverUnavailability)} in failovers, stalls and manual recoveries. ` +
    `More than ${order === 1 ? 'one failure' : `${order} failures`} at once can add at most ${formatDuration(truncationBound * HOURS_PER_YEAR * 3_600)}.` +
    (splits === 0
      ? ''
      : ` ${splits === 1 ? '1 cut set causes' : `${splits} cut sets cause`} a split brain, which adds a manual recovery.`) +
    (service.failures.some(({ isUnfenced }) => isUnfenced) ? ` ${UNFENCED_NOTE}` : '')
  );
}

export function explainRecovery(
  { id, role, activeServerId, rtoSeconds, rpoSeconds, reasons }: ServiceResilience,
  nameOf: NameOf,
): string {
  if (reasons.unavailability !== undefined) return 'RTO and RPO unknown.';
  const rto =
    reasons.rtoSeconds === undefined ? `RTO ${formatDuration(rtoSeconds)}.` : `RTO unknown. ${reasons.rtoSeconds}`;
  const rpo =
    reasons.rpoSeconds === undefined ? `RPO ${formatDuration(rpoSeconds)}.` : `RPO unknown. ${reasons.rpoSeconds}`;
  // Users and tiers that rely only on boxes have no server to lose.
  return activeServerId === id && role !== 'storage'
    ? `${rto} ${rpo}`
    : `If ${nameOf(activeServerId)} fails: ${rto} ${rpo}`;
}

/** Describes the single failure that interrupts a service longest, unless that is the typical failure. */
export function explainWorstRecovery(service: ServiceResilience, nameOf: NameOf): string | undefined {
  const { worstRtoCauseId, worstRtoSeconds, activeServerId, reasons } = service;
  if (reasons.worstRtoSeconds !== undefined) return `Worst RTO unknown. ${reasons.worstRtoSeconds}`;
  if (worstRtoCauseId === null || worstRtoCauseId === activeServerId) return undefined;
  return `Worst single failure that it survives: ${nameOf(worstRtoCauseId)}, RTO ${formatDuration(worstRtoSeconds)}.`;
}

function serviceBlocks(service: ServiceResilience, nameOf: NameOf, describePoint: NameOf): Block[] {
  const ranked = service.contributions
    .slice(0, MAX_RANKED)
    .map(({ elementId, unavailability }) => [nameOf(elementId), formatDowntime(unavailability)]);
  const points =
    service.singlePointsOfFailure.map(describePoint).join(', ') || (service.availability === null ? 'unknown' : 'none');
  const worst = explainWorstRecovery(service, nameOf);
  return [
    paragraph(explainDowntime(service)),
    paragraph(`Single points of failure: ${points}.`),
    ...table(['Fix first', 'Downtime per year that it causes'], ranked),
    paragraph(explainRecovery(service, nameOf)),
    ...(service.rtoPhases.length > 0 ? [rtoBar(service.rtoPhases)] : []),
    ...(worst === undefined ? [] : [paragraph(worst)]),
    ...(worst !== undefined && service.worstRtoPhases.length > 0 ? [rtoBar(service.worstRtoPhases)] : []),
  ];
}

function matrixOf(services: readonly [ServiceResilience, ...ServiceResilience[]], nameOf: NameOf): Block {
  const columns = [...groupBy(services, ({ failures }) => failures.map(formatOutcome).join()).values()];
  const rows = services[0].failures.map(({ elementId }, at) => [
    nameOf(elementId),
    ...columns.map(([{ failures }]) =>
      failures
        .slice(at, at + 1)
        .map(formatOutcome)
        .join(),
    ),
  ]);
  return {
    type: 'table',
    rows: [['Failure', ...columns.map((alike) => alike.map(({ name }) => name).join(', '))], ...rows],
  };
}

export function capacitySections({ capacity }: ResilienceReport): Section[] {
  if (capacity.length === 0) return [];
  const rows = capacity.map(({ name, rawBytes, usableBytes, resyncSeconds }) => [
    name,
    formatCapacity(rawBytes),
    formatCapacity(usableBytes),
    formatDuration(resyncSeconds),
  ]);
  const reasons = [...new Set(capacity.flatMap((one) => Object.values(one.reasons)))];
  return [
    {
      title: 'Capacity',
      blocks: [
        ...table(['Storage', 'Raw', 'Usable', 'Full resync'], rows),
        ...(reasons.length > 0 ? [paragraph(reasons.join(' '))] : []),
      ],
    },
  ];
}

export function usedClasses({ components, implied }: ResilienceReport): readonly ComponentClass[] {
  const used = new Set([
    ...components.map((one) => one.class),
    ...components.map(({ lacksOsDisk }) => lacksOsDisk && 'osDisk'),
    ...implied.map(({ sort }) => sort),
  ]);
  return COMPONENT_CLASSES.filter((name) => used.has(name));
}

export function assumptionSection(report: ResilienceReport): Section {
  const { assumptions } = report;
  const hardware = usedClasses(report).map((name) => [
    COMPONENTS[name].label,
    `${assumptions[`${name}MtbfHours`]} h`,
    `${assumptions[`${name}MttrHours`]} h`,
  ]);
  const recovery = RECOVERY_KEYS.map((key) => [RECOVERY[key].label, `${assumptions[key]} ${RECOVERY[key].unit}`]);
  return {
    title: 'Assumptions',
    blocks: [
      paragraph('Components fail independently. The defaults are planning values, not measurements.'),
      ...table(['Component', 'MTBF', 'MTTR'], hardware),
      ...table(['Recovery', 'Value'], recovery),
    ],
  };
}

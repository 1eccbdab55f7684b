import { COMPONENT_CLASSES, RECOVERY_KEYS, type ComponentClass } from '../../core/model/assumptions.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import { COMPONENTS, RECOVERY } from '../../core/resilience/assumptions.ts';
import { HOURS_PER_YEAR } from '../../core/resilience/downtime.ts';
import type { ResilienceReport, ServiceResilience } from '../../core/resilience/report.ts';
import { STATUS_LABELS } from '../../core/resilience/serviceStatus.ts';
import type { Block, Section } from '../document.ts';
import {
  formatCapacity,
  formatCutSet,
  formatDowntime,
  formatDuration,
  formatNumber,
  formatOutcome,
  namesIn,
  rtoBar,
  type NameOf,
} from './figures.ts';

export const ESTIMATE_NOTE =
  'These figures are estimates from the assumptions. They leave out planned maintenance, software faults and operator errors.';

/** The components and the cut sets that are listed for a service. The JSON output has all. */
const MAX_RANKED = 5;
const MAX_CUT_SETS = 40;

export function resilienceSections(report: ResilienceReport): Section[] {
  const nameOf = namesIn(report);
  if (report.services.length === 0) {
    return [
      { title: 'Resilience', blocks: [paragraph('The design has no service or mount to analyze.')] },
      ...capacitySections(report),
    ];
  }
  const summary = report.services.map((service) => [
    service.name,
    formatDowntime(service.unavailability),
    service.outagesPerYear === null ? 'unknown' : formatNumber(service.outagesPerYear),
    formatDuration(service.rtoSeconds),
    formatDuration(service.rpoSeconds),
    service.singlePointsOfFailure.map(nameOf).join(', ') || (service.status === 'unavailable' ? 'unknown' : 'none'),
  ]);
  // Services of one resource group have the same results.
  const alike = groupBy(report.services, (service) => JSON.stringify(serviceBlocks(service, nameOf)));
  return [
    {
      title: 'Resilience',
      blocks: [
        ...[ESTIMATE_NOTE, ...report.warnings].map(paragraph),
        {
          type: 'table',
          rows: [
            ['Service', 'Downtime per year', 'Outages per year', 'RTO', 'RPO', 'Single points of failure'],
            ...summary,
          ],
        },
        ...[...alike.values()].flatMap((services): Block[] => [
          { type: 'heading', text: services.map(({ name }) => name).join(', ') },
          ...serviceBlocks(services[0], nameOf),
        ]),
      ],
    },
    {
      title: 'Effect of each single failure',
      blocks: [...groupBy(report.services, ({ group }) => group).values()].map((services) =>
        matrixOf(services, nameOf),
      ),
    },
    ...capacitySections(report),
    assumptionSection(report),
  ];
}

/** How the downtime is made up, and how much the search may have missed. */
export function explainDowntime(service: ServiceResilience): string {
  const { staticUnavailability, failoverUnavailability, truncationBound, order, reasons, scenarios } = service;
  if (reasons.unavailability !== undefined) return reasons.unavailability;
  const splits = scenarios.filter(({ status }) => status === 'split-brain').length;
  return (
    `Per year: ${formatDowntime(staticUnavailability)} waiting for repairs, and ${formatDowntime(failoverUnavailability)} in failovers and stalls. ` +
    `More than ${order === 1 ? 'one failure' : `${order} failures`} at once can add at most ${formatDuration(truncationBound * HOURS_PER_YEAR * 3_600)}.` +
    (splits === 0
      ? ''
      : ` ${splits === 1 ? '1 cut set causes' : `${splits} cut sets cause`} a split brain, whose manual recovery is not included.`)
  );
}

export function explainRecovery(
  { activeServerId, rtoSeconds, rpoSeconds, reasons }: ServiceResilience,
  nameOf: NameOf,
): string {
  const rto =
    reasons.rtoSeconds === undefined ? `RTO ${formatDuration(rtoSeconds)}.` : `RTO unknown. ${reasons.rtoSeconds}`;
  const rpo =
    reasons.rpoSeconds === undefined ? `RPO ${formatDuration(rpoSeconds)}.` : `RPO unknown. ${reasons.rpoSeconds}`;
  return `If ${nameOf(activeServerId)} fails: ${rto} ${rpo}`;
}

function serviceBlocks(service: ServiceResilience, nameOf: NameOf): Block[] {
  const ranked = service.contributions
    .slice(0, MAX_RANKED)
    .map(({ elementId, unavailability }) => [nameOf(elementId), formatDowntime(unavailability)]);
  const cutSets = service.scenarios
    .slice(0, MAX_CUT_SETS)
    .map((cutSet) => [formatCutSet(cutSet, nameOf), STATUS_LABELS[cutSet.status]]);
  const more = service.scenarios.length - cutSets.length;
  return [
    paragraph(explainDowntime(service)),
    ...table(['Fix first', 'Downtime per year that it causes'], ranked),
    paragraph(explainRecovery(service, nameOf)),
    ...(service.rtoPhases.length > 0 ? [rtoBar(service.rtoPhases)] : []),
    ...table(['Minimal cut set', 'Outcome'], cutSets),
    ...(more > 0 ? [paragraph(`${more} more cut sets are not listed.`)] : []),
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

export function usedClasses({ components }: ResilienceReport): readonly ComponentClass[] {
  return COMPONENT_CLASSES.filter((name) => components.some((component) => component.class === name));
}

function assumptionSection(report: ResilienceReport): Section {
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

function paragraph(text: string): Block {
  return { type: 'paragraph', text };
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): Block[] {
  return rows.length === 0 ? [] : [{ type: 'table', rows: [header, ...rows] }];
}

import { groupBy } from '#core/model/groupBy.ts';
import { NO_DATA, type ResilienceReport, type SiteLoss } from '#core/resilience/report.ts';
import { joinFirstNames, joinNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { paragraph, table, type Section } from '../document.ts';
import { createNameLookup, formatDuration } from './figures.ts';

const STATED_NOTE = 'The takeover time and the lag of a standby are those stated in the design.';

/** The RTO and RPO of each service for the loss of each site. Empty for a design with one site and no standby. */
export function siteSections(report: ResilienceReport): Section[] {
  const { siteLosses, standbys } = report;
  if (new Set(siteLosses.map(({ siteId }) => siteId)).size < 2 && standbys.length === 0) return [];
  const cellsOf = (loss: SiteLoss): string[] => {
    const { outcome, standbyIds, rtoSeconds, rpoSeconds, reasons } = loss;
    const used = standbys.filter(({ id }) => standbyIds.includes(id));
    const to = joinNames([
      ...new Set(used.map(({ name, remark }) => (remark === undefined ? name : `${name} (assumed)`))),
    ]);
    const outcomes: Record<SiteLoss['outcome'], string> = {
      continues: 'keeps running',
      failover: 'fails over',
      takeover: `an operator switches to ${to}`,
      rebuild: `an operator switches to ${to}, and rebuilds what has no standby`,
      stops: 'stops',
    };
    return [
      outcomes[outcome],
      formatDuration(rtoSeconds),
      reasons.rpoSeconds === NO_DATA ? 'no data' : formatDuration(rpoSeconds),
      Object.values(reasons)
        .filter((reason) => reason !== NO_DATA)
        .join(' '),
    ];
  };
  const nameOf = createNameLookup(report);
  const rows = [...groupBy(siteLosses, (loss) => [loss.siteId, ...cellsOf(loss)].join('\n')).values()].map((alike) => [
    alike[0].siteName,
    joinFirstNames([...new Set(alike.map(({ serviceId }) => nameOf(serviceId)))], MAX_LISTED),
    ...cellsOf(alike[0]),
  ]);
  const header = ['Lost site', 'Service', 'Outcome', 'RTO', 'RPO', ...(rows.some((row) => row.at(-1)) ? ['Why'] : [])];
  const notes = standbys.length === 0 ? [] : [STATED_NOTE, ...standbys.flatMap(({ remark }) => remark ?? [])];
  const blocks = [
    ...table(
      header,
      rows.map((row) => row.slice(0, header.length)),
    ),
    ...notes.map(paragraph),
  ];
  return [{ title: 'Loss of a site', blocks }];
}

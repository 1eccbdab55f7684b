import { describeGoal } from '#core/model/goal.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { joinFirstNames, joinNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { list, paragraph, table, type Block, type FigureBlock } from '#formats/document.ts';
import { describeUnlike } from '#formats/resilience/describeUnlike.ts';
import { formatDowntime } from '#formats/resilience/figures.ts';
import { judgeGoal } from '#formats/resilience/judgeGoal.ts';
import { joinAlternatives, nameComponents } from './nameComponents.ts';
import { formatPause, formatUsable, MAX_NAMED, type Option } from './options.ts';
import { errorsOf } from './riskBlocks.ts';
import { tradeOffBlocks } from './tradeOffBlocks.ts';

export const OPTIONS_TITLE = 'Options';
export const COMPARISON_TITLE = 'Comparison of designs';

/** The most rows for services whose downtime is not that of the worst. */
const MAX_SERVICE_ROWS = 6;

const TERMS =
  'The figures are estimates for the service with the most downtime. They leave out planned maintenance, software faults and operator errors. A design without sites is taken to be at one site. What to buy leaves out hardware that is already owned, and the disks inside an array or filer.';

/** The chapter that sets designs beside the first. It recommends none. */
export function optionBlocks(options: readonly Option[], figures: readonly (FigureBlock | undefined)[] = []): Block[] {
  const [first] = options;
  if (!first) return [];
  const reports = options.map(({ name, facts }) => ({ name: `“${name}”`, report: facts.report }));
  return [
    paragraph([`Each option is compared with “${first.name}”.`, TERMS, ...describeUnlike(reports)].join(' ')),
    ...list(
      options.flatMap(({ name, facts }) =>
        facts.report.warnings.length === 0
          ? []
          : { lead: `${name}:`, text: [...new Set(facts.report.warnings)].join(' ') },
      ),
    ),
    ...table(['Option', ...options.map(({ name }) => name)], optionRows(options), 'The options side by side'),
    ...options.flatMap((option, at): Block[] => {
      const blocks = [
        ...(figures[at] ? [{ ...figures[at], caption: `${option.name}. ${figures[at].caption}` }] : []),
        ...(at === 0 ? [] : tradeOffBlocks(option, first)),
      ];
      return blocks.length === 0 ? [] : [{ type: 'heading', text: option.name }, ...blocks];
    }),
  ];
}

/** The rows of the table, each with its label first. */
export function optionRows(options: readonly Option[]): string[][] {
  const row = (label: string, valueOf: (option: Option) => string, isShown = true): string[][] =>
    isShown ? [[label, ...options.map(valueOf)]] : [];
  const simulated = (label: string, valueOf: (option: Option) => string, isShown = true): string[][] =>
    row(label, (option) => (option.works ? valueOf(option) : 'nothing works'), isShown);
  const goal = options[0]?.facts.analysis.design.goal;
  const hasStandby = options.some(({ facts }) => facts.report.standbys.length > 0);
  const servicesOf = ({ facts }: Option): string[] => [...new Set(mainSubjects(facts.report).map(({ name }) => name))];
  const items = new Set(options.flatMap(({ hardware }) => [...hardware.keys()]));
  return [
    ...row(
      'Errors',
      ({ facts }) => joinFirstNames(errorsOf(facts).map(({ title }) => `“${title}”`)) || 'none',
      options.some(({ facts }) => errorsOf(facts).length > 0),
    ),
    ...row(
      'Services',
      (option) => joinFirstNames(servicesOf(option), MAX_NAMED) || 'none',
      new Set(options.map((option) => servicesOf(option).sort().join())).size > 1,
    ),
    ...row('The data is on', ({ storage }) => joinNames(storage) || 'no shared or replicated storage'),
    ...simulated('Survives the failure of any one', ({ sorts }) => joinAlternatives(sorts) || 'nothing'),
    ...simulated(
      'Is stopped by the failure of',
      ({ fatal, hasSite }) =>
        [fatal.length > 0 && nameComponents(fatal, MAX_NAMED), !hasSite && 'its site'].filter(Boolean).join('; ') ||
        'no single component',
    ),
    ...simulated('Downtime per year', ({ downtime }) => formatDowntime(downtime)),
    ...serviceRows(options),
    ...simulated('Downtime with site loss', ({ withSiteLoss }) => formatDowntime(withSiteLoss)),
    ...simulated(
      'Downtime if an operator switches to a standby',
      (one) => `${formatDowntime(one.withTakeover)} (${formatDowntime(one.withBoth)} with site loss)`,
      hasStandby,
    ),
    ...simulated('Longest pause after a failure that it survives (RTO)', formatPause),
    ...simulated(
      'Data at risk in a single failure (RPO)',
      ({ losses, hasSite }) =>
        losses
          .map((one) => `if ${nameComponents(one.components, MAX_NAMED, ', or ')} fails: ${one.dataAtRisk}`)
          .join('\n') || (hasSite ? 'none' : 'none, unless its site is destroyed'),
    ),
    ...(goal
      ? row(
          `Goal: ${describeGoal(goal)}`,
          ({ facts }) => judgeGoal(goal, facts.report, facts.analysis.findings).verdict,
        )
      : []),
    ...row('Usable capacity', formatUsable),
    ...row(
      'Sites',
      ({ sites }) => String(sites),
      options.some(({ sites }) => sites > 1),
    ),
    ...[...items].flatMap((item) => row(`To buy: ${item}`, ({ hardware }) => String(hardware.get(item) ?? 0))),
  ];
}

/** The services of several options whose downtime is somewhere not that of the worst. */
function serviceRows(options: readonly Option[]): string[][] {
  const byName = options.map(({ facts }) => groupBy(facts.report.services, ({ name }) => name));
  const rows = [...new Set(byName.flatMap((services) => [...services.keys()]))].flatMap((name) => {
    const values = byName.map((services) => {
      const own = services.get(name)?.map(({ unavailability }) => unavailability);
      return own ? formatDowntime(own.includes(null) ? null : Math.max(...own.map((one) => one ?? 0))) : '';
    });
    const isOwn = values.some((value, at) => value !== '' && value !== formatDowntime(options[at]?.downtime ?? null));
    return isOwn && values.filter(Boolean).length > 1 ? { name, values } : [];
  });
  return [...groupBy(rows, ({ values }) => values.join()).values()]
    .toSorted((a, b) => new Set(b[0].values).size - new Set(a[0].values).size)
    .slice(0, MAX_SERVICE_ROWS)
    .map((alike) => [
      `Downtime of ${joinFirstNames(
        alike.map(({ name }) => name),
        MAX_LISTED,
      )}`,
      ...alike[0].values.map((value) => value || 'not in it'),
    ]);
}

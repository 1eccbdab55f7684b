import { describeGoal } from '#core/model/goal.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Component } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { joinFirstNames, joinNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { list, paragraph, table, type Block, type FigureBlock } from '#formats/document.ts';
import { describeUnlike } from '#formats/resilience/describeUnlike.ts';
import { largerCauses } from '#formats/resilience/downtimeDifferences.ts';
import { formatCapacity, formatDowntime, formatDuration } from '#formats/resilience/figures.ts';
import { judgeGoal } from '#formats/resilience/judgeGoal.ts';
import { joinAlternatives, nameComponents } from './nameComponents.ts';
import type { Option } from './options.ts';
import { errorsOf, passagesOf, risksOf } from './riskBlocks.ts';
import { sortOf } from './survival.ts';

export const OPTIONS_TITLE = 'Options';
export const COMPARISON_TITLE = 'Comparison of designs';

const MAX_NAMED = 6;
/** The most rows for services whose downtime is not that of the worst. */
const MAX_SERVICE_ROWS = 6;

const TERMS =
  'The figures are estimates for the service with the most downtime. They leave out planned maintenance, software faults and operator errors. A design without sites is taken to be at one site.';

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
    ...simulated('Longest pause after a failure that it survives (RTO)', ({ seconds }) =>
      seconds === 0 ? 'none' : formatDuration(seconds),
    ),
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

function formatUsable({ usableBytes, facts: { report, examples } }: Option): string {
  if (usableBytes === null) return 'not specified';
  const text = formatCapacity(usableBytes);
  return report.capacity.map(({ id }) => examples.capacity(text, id)).find((one) => one !== text) ?? text;
}

function formatSites({ sites }: Option): string {
  return sites === 1 ? 'one site' : `${sites} sites`;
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

/** What an option gains and costs against the first, and the risks that only it has. */
function tradeOffBlocks(option: Option, first: Option): Block[] {
  const [gains, costs] = [advantages(option, first), advantages(first, option)];
  const passage = (lead: string, sentences: readonly string[]): Block => ({
    type: 'paragraph',
    lead,
    text: sentences.join(' ') || 'None in these figures.',
  });
  return [
    passage(
      'Gains:',
      gains.map(({ gain }) => gain),
    ),
    passage(
      'Costs:',
      costs.map(({ cost }) => cost),
    ),
    ...list(passagesOf(option.facts, risksBeyond(option, first))),
  ];
}

/** One difference, said of the better design and of the worse. */
interface Advantage {
  readonly gain: string;
  readonly cost: string;
}

/** In what one design is better than another. Figures that are printed alike count as equal. */
function advantages(better: Option, worse: Option): Advantage[] {
  const figure = (
    key: 'downtime' | 'withSiteLoss' | 'withBoth' | 'seconds',
    format: (value: number) => string,
    sentence: (own: string, other: string) => string,
    why = '',
  ): Advantage[] => {
    const [low, high] = [better[key], worse[key]];
    if (!better.works || !worse.works || low === null || high === null) return [];
    const [own, other] = [format(low), format(high)];
    return low < high && own !== other ? [{ gain: sentence(own, other), cost: `${sentence(other, own)}${why}` }] : [];
  };
  const some = (names: string, gain: string, cost: string): Advantage[] => (names === '' ? [] : [{ gain, cost }]);
  const causes =
    better.worst && worse.worst
      ? largerCauses([worse.worst, worse.facts.report], [better.worst, better.facts.report])
      : [];
  const failures = (pick: (option: Option) => readonly Component[]): string =>
    better.works ? nameComponents(surplus(pick(worse), pick(better)), MAX_NAMED, ', or ') : '';
  const [fatal, lossy] = [
    failures((one) => one.fatal),
    failures(({ losses }) => losses.flatMap((one) => one.components)),
  ];
  const hardware = joinNames(
    [...worse.hardware].flatMap(([item, quantity]) => {
      const more = quantity - (better.hardware.get(item) ?? 0);
      return more > 0 ? `${more} × ${item}` : [];
    }),
  );
  const risks = joinNames([...new Set(risksBeyond(worse, better).map(({ title }) => `“${title}”`))]);
  const [more, less] = [formatUsable(better), formatUsable(worse)];
  const isLarger =
    (better.usableBytes ?? 0) > (worse.usableBytes ?? Infinity) &&
    formatCapacity(better.usableBytes) !== formatCapacity(worse.usableBytes);
  const hasErrors = errorsOf(worse.facts).length > 0 && errorsOf(better.facts).length === 0;
  const costOfSite = ({ downtime, withSiteLoss }: Option): string =>
    formatDowntime((withSiteLoss ?? 0) - (downtime ?? 0));
  return [
    ...(hasErrors ? [{ gain: 'It has no errors.', cost: 'It has errors, and is not ready to be built.' }] : []),
    ...figure(
      'downtime',
      formatDowntime,
      (own, other) => `Its downtime is ${own} per year, against ${other}.`,
      causes.length > 0 ? ` The most is added by ${causes.join('; ')}.` : '',
    ),
    ...(costOfSite(better) === costOfSite(worse)
      ? []
      : figure(
          'withSiteLoss',
          formatDowntime,
          (own, other) => `With site loss, its downtime is ${own}, against ${other}.`,
        )),
    ...([better, worse].some(({ withBoth, withSiteLoss }) => withBoth !== withSiteLoss)
      ? figure(
          'withBoth',
          formatDowntime,
          (own, other) => `With site loss and any takeover by a standby, its downtime is ${own}, against ${other}.`,
        )
      : []),
    ...some(fatal, `It is not stopped by the failure of ${fatal}.`, `It is stopped by the failure of ${fatal}.`),
    ...some(lossy, `It puts no data at risk through ${lossy}.`, `The failure of ${lossy} puts its data at risk.`),
    ...figure('seconds', formatDuration, (own, other) => `Its longest pause is ${own}, against ${other}.`),
    ...(isLarger ? [{ gain: `It holds ${more}, against ${less}.`, cost: `It holds ${less}, against ${more}.` }] : []),
    ...(better.sites < worse.sites
      ? [
          {
            gain: `It needs ${formatSites(better)}, against ${worse.sites}.`,
            cost: `It needs ${formatSites(worse)}, against ${better.sites}.`,
          },
        ]
      : []),
    ...some(hardware, `Less has to be bought: ${hardware}.`, `More has to be bought: ${hardware}.`),
    ...some(risks, `It does not have the risk ${risks}.`, 'It has these further risks:'),
  ];
}

/** The components of the sorts of which there are more than among the others. Names differ between designs, so they alone do not decide. */
function surplus(own: readonly Component[], others: readonly Component[]): Component[] {
  const known = groupBy(others, sortOf);
  return [...groupBy(own, sortOf)].flatMap(([sort, alike]) => {
    const theirs = known.get(sort) ?? [];
    return alike.length > theirs.length ? alike.filter(({ name }) => !theirs.some((one) => one.name === name)) : [];
  });
}

/** The warnings of the rules that another design does not break. */
function risksBeyond({ facts }: Option, other: Option): ReturnType<typeof risksOf> {
  const known = new Set(other.facts.analysis.findings.map(({ ruleId }) => ruleId));
  return risksOf(facts).filter(({ ruleId }) => !known.has(ruleId));
}

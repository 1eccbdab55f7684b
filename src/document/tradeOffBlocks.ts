import type { ComponentClass } from '#core/model/assumptions.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Component } from '#core/resilience/report.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { Finding } from '#core/rules/rule.ts';
import { list, type Block } from '#formats/document.ts';
import { largerCauses } from '#formats/resilience/downtimeDifferences.ts';
import { formatCapacity, formatDowntime, formatDuration } from '#formats/resilience/figures.ts';
import { unspecifiedDomains } from '#formats/resilience/reportSections.ts';
import { nameComponents } from './nameComponents.ts';
import { formatPause, formatUsable, MAX_NAMED, type Option } from './options.ts';
import { errorsOf, passagesOf, risksOf } from './riskBlocks.ts';
import { sortOf } from './survival.ts';

/** Every design has these, whether it specifies them or not. Leaving them out is no advantage. */
const EVERYWHERE: readonly (ComponentClass | null)[] = ['site', 'room', 'rack', 'powerFeed'];
const EVERYWHERE_ITEMS = ['Rack', 'Power feed'];

/** One difference, said of the better design and of the worse. */
type Advantage = readonly [gain: string, cost: string];

/** Finds in what one design is better than another. Figures that are printed alike count as equal. */
type Criterion = (better: Option, worse: Option) => readonly (Advantage | false)[];

/** What an option gains and costs against the first, and the risks that only it has. */
export function tradeOffBlocks(option: Option, first: Option): Block[] {
  const advantages = (better: Option, worse: Option): Advantage[] =>
    [errors, ...(better.works && worse.works ? [downtimes, failures] : []), resources, risks]
      .flatMap((criterion) => criterion(better, worse))
      .filter((one) => one !== false);
  const passage = (lead: string, sentences: readonly string[]): Block => ({
    type: 'paragraph',
    lead,
    text: sentences.join(' ') || 'None in these figures.',
  });
  const gains = advantages(option, first).map(([gain]) => gain);
  const costs = advantages(first, option).map(([, cost]) => cost);
  const [lacking, added] = [lackingIn(option, first), lackingIn(first, option)];
  return [
    passage(
      'Gains:',
      gains.length > 0 && lacking ? [`It specifies no ${lacking}, so it can look better than it is.`, ...gains] : gains,
    ),
    passage(
      'Costs:',
      costs.length > 0 && added ? [`Only it specifies ${added}, so it can look worse than it is.`, ...costs] : costs,
    ),
    ...list(passagesOf(option.facts, risksBeyond(option, first))),
  ];
}

/** The failure domains that only the other design specifies. */
function lackingIn({ facts }: Option, other: Option): string {
  const unknown = unspecifiedDomains(other.facts.report);
  return joinNames(unspecifiedDomains(facts.report).filter((one) => !unknown.includes(one)));
}

const errors: Criterion = (better, worse) => [
  errorsOf(worse.facts).length > 0 &&
    errorsOf(better.facts).length === 0 && ['It has no errors.', 'It has errors, and is not ready to be built.'],
];

const downtimes: Criterion = (better, worse) => {
  const compare = (key: 'downtime' | 'withSiteLoss' | 'withBoth', start: string, why = ''): Advantage | false => {
    const [low, high] = [formatDowntime(better[key]), formatDowntime(worse[key])];
    const isLower = (better[key] ?? 1) < (worse[key] ?? 0) && low !== high;
    return (
      isLower && [`${start} ${low} per year, against ${high}.`, `${start} ${high} per year, against ${low}.${why}`]
    );
  };
  const causes =
    better.worst && worse.worst
      ? largerCauses([worse.worst, worse.facts.report], [better.worst, better.facts.report])
      : [];
  const costOfSite = ({ downtime, withSiteLoss }: Option): string =>
    formatDowntime((withSiteLoss ?? 0) - (downtime ?? 0));
  return [
    compare('downtime', 'Its downtime is', causes.length > 0 ? ` The most is added by ${causes.join('; ')}.` : ''),
    costOfSite(better) !== costOfSite(worse) && compare('withSiteLoss', 'With site loss, its downtime is'),
    [better, worse].some(({ withBoth, withSiteLoss }) => withBoth !== withSiteLoss) &&
      compare('withBoth', 'With site loss and any takeover by a standby, its downtime is'),
  ];
};

const failures: Criterion = (better, worse) => {
  const classes = new Set(better.facts.report.components.map((one) => one.class));
  // What has a remark is redundant in itself.
  const isCompared = (one: Component): boolean =>
    one.remark === undefined && (classes.has(one.class) || !EVERYWHERE.includes(one.class));
  const beyond = (pick: (option: Option) => readonly Component[]): Component[] =>
    surplus(pick(worse).filter(isCompared), pick(better).filter(isCompared));
  const name = (some: readonly Component[]): string => nameComponents(some, MAX_NAMED, ', or ');
  const stopping = beyond((one) => one.fatal);
  const isDoubled = (one: Component): boolean => better.fatal.some((other) => other.name === one.name);
  const [doubled, fatal] = [name(stopping.filter(isDoubled)), name(stopping.filter((one) => !isDoubled(one)))];
  const lossy = name(beyond(({ losses }) => losses.flatMap((one) => one.components)));
  const [short, long] = [formatPause(better), formatPause(worse)];
  return [
    fatal !== '' && [`It is not stopped by the failure of ${fatal}.`, `It is stopped by the failure of ${fatal}.`],
    doubled !== '' && [
      `It has redundant hardware against a failure in ${doubled}.`,
      `It has no redundant hardware in ${doubled}.`,
    ],
    lossy !== '' && [`It puts no data at risk through ${lossy}.`, `The failure of ${lossy} puts its data at risk.`],
    better.seconds < worse.seconds &&
      formatDuration(better.seconds) !== formatDuration(worse.seconds) && [
        better.slowest ? `Its longest pause is ${short}, against ${long}.` : `It has no pause, against ${long}.`,
        `Its longest pause is ${long}, against ${short}.`,
      ],
  ];
};

/** The components of the sorts of which there are more than among the others. Names differ between designs, so they alone do not decide. */
function surplus(own: readonly Component[], others: readonly Component[]): Component[] {
  const known = groupBy(others, sortOf);
  return [...groupBy(own, sortOf)].flatMap(([sort, alike]) => {
    const theirs = known.get(sort) ?? [];
    return alike.length > theirs.length ? alike.filter(({ name }) => !theirs.some((one) => one.name === name)) : [];
  });
}

const resources: Criterion = (better, worse) => {
  const [more, less] = [formatUsable(better), formatUsable(worse)];
  const sites = ({ sites: count }: Option): string => (count === 1 ? 'one site' : `${count} sites`);
  const hardware = joinNames(
    [...worse.hardware].flatMap(([item, quantity]) => {
      const own = better.hardware.get(item) ?? (EVERYWHERE_ITEMS.includes(item) ? quantity : 0);
      return quantity > own ? `${quantity - own} × ${item}` : [];
    }),
  );
  return [
    (better.usableBytes ?? 0) > (worse.usableBytes ?? Infinity) &&
      formatCapacity(better.usableBytes) !== formatCapacity(worse.usableBytes) && [
        `It holds ${more}, against ${less}.`,
        `It holds ${less}, against ${more}.`,
      ],
    better.sites < worse.sites && [
      `It needs ${sites(better)}, against ${worse.sites}.`,
      `It needs ${sites(worse)}, against ${better.sites}.`,
    ],
    hardware !== '' && [`Less has to be bought: ${hardware}.`, `More has to be bought: ${hardware}.`],
  ];
};

const risks: Criterion = (better, worse) => {
  const titles = joinNames([...new Set(risksBeyond(worse, better).map(({ title }) => `“${title}”`))]);
  return [titles !== '' && [`It does not have the risk ${titles}.`, 'It has these further risks:']];
};

/** The warnings of the rules that another design does not break. A rule about a location cannot be broken by a design that specifies none. */
function risksBeyond({ facts }: Option, other: Option): readonly Finding[] {
  const known = new Set(other.facts.analysis.findings.map(({ ruleId }) => ruleId));
  const classes = new Set(other.facts.report.components.map((one) => one.class));
  const unknown = new Set(
    facts.report.components.flatMap((one) => (EVERYWHERE.includes(one.class) && !classes.has(one.class) ? one.id : [])),
  );
  return risksOf(facts).filter(
    ({ ruleId, elementId, related }) => !known.has(ruleId) && ![elementId, ...related].some((id) => unknown.has(id)),
  );
}

import { describeDefects } from '#core/model/defect.ts';
import { TARGET_OS } from '#core/model/design.ts';
import { describeGoal } from '#core/model/goal.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { listNotes } from '#core/model/listNotes.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { mainSubjects, reportRows } from '#core/resilience/reportRows.ts';
import { largestRisks } from '#core/resilience/risks.ts';
import { findShortfalls } from '#core/resilience/shortfalls.ts';
import { formatNames, joinNames } from '#core/rules/formatNames.ts';
import { goalNotMet } from '#core/rules/goalNotMet.ts';
import type { Finding } from '#core/rules/rule.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { CONNECTION_HEADER, CONNECTION_NOTE, connectionRows } from '#formats/connectionTable.ts';
import { paragraph, table, type Block, type Section } from '#formats/document.ts';
import { describeShortfalls } from '#formats/resilience/describeShortfalls.ts';
import { formatAvailability, formatDowntime, formatOutageInterval } from '#formats/resilience/figures.ts';
import { describeTakeover, resilienceSections, siteNotes, summaryBlocks } from '#formats/resilience/reportSections.ts';
import { siteSections } from '#formats/resilience/siteSections.ts';
import type { CheckedAnalysis, Engine } from '#engine/addRules.ts';
import type { Analysis } from '#engine/analysis.ts';
import { listConnections } from '#engine/listConnections.ts';
import { billOfMaterials } from '#engine/resilience/billOfMaterials.ts';
import { dependencyWarnings } from '#engine/resilience/dependencyWarnings.ts';
import { hostSections } from './hostSections.ts';

/** The text of a design review. The app and the CLI insert the diagram between the first two parts. */
export interface Review {
  readonly subtitle: string;
  readonly verdict: readonly Section[];
  /** The sections that follow the diagram on the first page. */
  readonly summary: readonly Section[];
  /** The sections from the second page on. */
  readonly details: readonly Section[];
}

/** The most risks that fit on the first page. The details list the rest. */
const MAX_RISKS = 3;
const MAX_SHORTFALLS = 3;
const MAX_DEFECTS = 2;
/** The maximum number of elements named in one line of the bill of materials. */
const MAX_USERS = 20;

const NOT_ANALYZED = paragraph('To include the analysis, open the Resilience tab and wait for its result.');

/** Builds the design review. `date` is shown verbatim. Without a report, the review states that the analysis is missing. */
export function reviewOf(
  engine: Engine,
  analysis: CheckedAnalysis,
  report: ResilienceReport | undefined,
  date: string,
): Review {
  const { design, index, findings } = analysis;
  const system = design.imported?.targetOsUnknown ? 'Unknown OS' : TARGET_OS[design.targetOs];
  const size = index.elements.length === 1 ? '1 element' : `${index.elements.length} elements`;
  const [first, ...rest] = [
    ...(report ? siteSections(report) : []),
    ...hostSections(engine, design),
    ...connectionSections(engine, analysis),
    materialSection(analysis),
    ...noteSections(analysis),
    findingSection(findings),
    ...(report ? resilienceSections(report) : []),
  ];
  return {
    subtitle: `Design review of ${date}. ${system}, ${size}`,
    verdict: [
      {
        title: 'Verdict',
        blocks: [
          ...(report
            ? [...describeDefects(report.defects, MAX_DEFECTS).map(paragraph), ...verdictBlocks(analysis, report)]
            : [NOT_ANALYZED]),
          countBlock(analysis),
          ...(report ? exclusionBlocks(report) : []),
        ],
      },
    ],
    summary: report && report.services.length > 0 ? summarySections(report, analysis) : [],
    details: first ? [{ ...first, startsPage: true }, ...rest] : [],
  };
}

function verdictBlocks({ design: { goal }, findings }: CheckedAnalysis, report: ResilienceReport): readonly Block[] {
  const [worst] = mainSubjects(report).toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1));
  if (!worst) return [paragraph('The design has no service, mount or storage to analyze.')];
  const estimate =
    worst.availability === null
      ? `${worst.name} is not available even without a failure.`
      : `The lowest estimated availability is ${formatAvailability(worst.availability)} (${worst.name}), with an outage ${formatOutageInterval(worst.outagesPerYear)}.`;
  const users = mainSubjects(report)
    .filter((one) => one.role === 'users' && one !== worst)
    .slice(0, MAX_SHORTFALLS)
    .map(({ name, availability }) => ` For ${name}, it is ${formatAvailability(availability)}.`);
  const remarks =
    (worst.unavailabilityWithTakeover === null ? '' : ` ${describeTakeover(worst)}`) +
    users.join('') +
    (report.warnings.length > 0 ? ' The figures may be wrong or incomplete; see Resilience.' : '');
  if (!goal) return [paragraph(`No goal is set. ${estimate}${remarks}`)];
  const missed = describeShortfalls(findShortfalls(goal, report), report).map(({ text }) => text);
  const isShallow = goal.maxDowntimeMinutes !== undefined && report.services.some(({ order }) => order < 2);
  const verdict =
    missed.length > 0
      ? 'not met'
      : findings.some(isBlocking)
        ? 'not met until the errors are fixed'
        : isShallow
          ? 'met for single failures; pairs were not searched'
          : 'met';
  const more = missed.length > MAX_SHORTFALLS ? [`The findings list ${missed.length - MAX_SHORTFALLS} more.`] : [];
  return [
    { type: 'heading', text: `The goal is ${verdict}: ${describeGoal(goal)}.` },
    paragraph([...missed.slice(0, MAX_SHORTFALLS), ...more, `${estimate}${remarks}`].join(' ')),
  ];
}

/** States what the verdict does not cover, with the figures of the clients and tier members that the details list. */
function exclusionBlocks(report: ResilienceReport): readonly Block[] {
  const main = mainSubjects(report);
  if (main.length === 0) return [];
  const others = reportRows(report).slice(main.length);
  const worstOf = (role: string, what: string): readonly string[] => {
    const [worst] = others
      .filter((one) => one.role === role && !one.isStandby)
      .toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1));
    if (!worst) return [];
    const figures = `${formatAvailability(worst.availability)} and ${formatDowntime(worst.unavailability)} per year`;
    return [`${what} The lowest is ${worst.name}, with ${figures}.`];
  };
  const uncounted = report.components.filter(
    ({ id, remark }) => remark !== undefined && main.some((one) => one.singlePointsOfFailure.includes(id)),
  );
  const omitted = [
    'planned maintenance',
    'software faults',
    'operator errors',
    ...(uncounted.length > 0 ? ['faults of a whole bond or switched network'] : []),
    ...(siteNotes(report).length > 0 ? ['the loss of the site'] : []),
  ];
  const sentences = [
    `The verdict leaves out ${joinNames(omitted)}.`,
    ...worstOf('client', 'It does not cover single clients, which also fail with their own server.'),
    ...worstOf('member', 'It covers tiers, but not their single members.'),
  ];
  return [paragraph(sentences.join(' '))];
}

function countBlock({ design, findings }: CheckedAnalysis): Block {
  const open = findings.filter(({ waived, ruleId }) => waived === undefined && ruleId !== goalNotMet.id);
  const count = (severity: string): string => {
    const { length } = open.filter((finding) => finding.severity === severity);
    return `${length || 'no'} ${severity}${length === 1 ? '' : 's'}`;
  };
  const waived = findings.filter((finding) => finding.waived !== undefined).length;
  const accepted = waived === 0 ? '' : ` ${waived === 1 ? '1 finding is' : `${waived} findings are`} waived.`;
  return paragraph(
    `${design.goal ? 'The other' : 'The'} design checks found ${count('error')} and ${count('warning')}.${accepted}`,
  );
}

function summarySections(report: ResilienceReport, { index }: Analysis): readonly Section[] {
  const services = mainSubjects(report);
  const risks = largestRisks(services, report)
    .slice(0, MAX_RISKS)
    .map(({ name, isSinglePoint, unavailability, remedy }) => [
      isSinglePoint ? `${name} (single point of failure)` : name,
      formatDowntime(unavailability),
      remedy,
    ]);
  return [
    {
      title: 'Availability and recovery',
      blocks: [
        ...summaryBlocks(report, services),
        paragraph(['These figures are estimates from the assumptions.', ...dependencyWarnings(index)].join(' ')),
      ],
    },
    ...(risks.length > 0
      ? [{ title: 'Largest risks', blocks: table(['Risk', 'Downtime per year', 'Remedy'], risks) }]
      : []),
  ];
}

function connectionSections({ kinds }: Engine, { index }: Analysis): readonly Section[] {
  const rows = connectionRows(listConnections(kinds, index));
  return rows.length === 0
    ? []
    : [{ title: 'Connections', blocks: [...table(CONNECTION_HEADER, rows), paragraph(CONNECTION_NOTE)] }];
}

function materialSection({ index }: Analysis): Section {
  const rows = billOfMaterials(index).map(({ item, quantity, users }) => [
    item,
    String(quantity),
    formatNames(users, MAX_USERS),
  ]);
  return {
    title: 'Bill of materials',
    blocks: rows.length > 0 ? table(['Item', 'Quantity', 'Used for'], rows) : [paragraph('None.')],
  };
}

function noteSections({ design, index }: Analysis): readonly Section[] {
  const general = design.note?.trim() ?? '';
  const rows = listNotes(index).map(({ subject, text }) => [subject, text]);
  const blocks = table(['About', 'Note'], [...(general === '' ? [] : [['The design', general]]), ...rows]);
  return blocks.length === 0 ? [] : [{ title: 'Notes', blocks }];
}

/** Findings of the same rule share a row. Waived findings come last. */
function findingSection(findings: readonly Finding[]): Section {
  const sorted = findings.toSorted((a, b) => Number(a.waived !== undefined) - Number(b.waived !== undefined));
  const rows = [
    ...groupBy(sorted, ({ ruleId, title, waived }) => JSON.stringify([ruleId, title, waived])).values(),
  ].map((alike) => {
    const [{ severity, waived, title, remedy }] = alike;
    const details = alike.map(({ message }) => message).join(' ');
    return waived === undefined
      ? [isToDo(alike[0]) ? 'to do' : severity, title, details, remedy]
      : ['waived', title, details, `Waived: ${waived}`];
  });
  return {
    title: 'Findings',
    blocks: rows.length > 0 ? table(['Severity', 'Finding', 'Details', 'Remedy'], rows) : [paragraph('None.')],
  };
}

import { groupBy } from '#core/model/groupBy.ts';
import { describeDefects } from '#core/model/defect.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import { COMPONENTS } from '#core/resilience/assumptions.ts';
import { HOURS_PER_YEAR } from '#core/resilience/downtime.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { largestRisks } from '#core/resilience/risks.ts';
import { goalNotMet } from '#core/rules/goalNotMet.ts';
import type { Finding } from '#core/rules/rule.ts';
import { formatQualifiedName, joinFirstNames, joinNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { list, table, type Block, type Passage } from '#formats/document.ts';
import { formatDowntime, formatNumber } from '#formats/resilience/figures.ts';
import { usedClasses } from '#formats/resilience/reportSections.ts';
import type { Facts } from './facts.ts';

const MAX_RISKS = 3;
/** The most findings of one rule that are quoted. */
const MAX_MESSAGES = 2;

/** The summary already has the goal and the single points of failure, and an unused waiver concerns only the author. */
const OMITTED_RULES = [goalNotMet.id, 'common/redundancy-not-specified', 'common/waiver-unused'];

/** What addresses the user of the editor: the label of a control, or a step in Quorate. */
const FOR_THE_EDITOR =
  /[“"][A-Z]|\b(?:waiver?|import(?:ed)?|palette|findings?|fields?|quorate improve)\b|^(?:Enter|Assign each)\b/i;

/** A remedy for the reader of a document, up to the first sentence or alternative that addresses the user of the editor. */
export function adviceFrom(remedy: string): string {
  const parts = remedy.split(/(?<=\.) (?=[A-Z])|(?=, or )/);
  const end = parts.findIndex((part) => FOR_THE_EDITOR.test(part));
  const kept = (end === -1 ? parts : parts.slice(0, end)).join(' ').replaceAll(' , or ', ', or ');
  return kept === '' || kept.endsWith('.') ? kept : `${kept}.`;
}

/** The open errors, one item for each rule. */
export function errorsOf(facts: Facts): readonly Passage[] {
  return passagesOf(facts, openFindings(facts.analysis.findings, 'error'));
}

function openFindings(findings: readonly Finding[], severity: Finding['severity']): readonly Finding[] {
  return findings.filter(
    (one) =>
      one.severity === severity && one.waived === undefined && !isToDo(one) && !OMITTED_RULES.includes(one.ruleId),
  );
}

/** Findings of the same rule share an item. */
function passagesOf({ analysis: { index }, examples }: Facts, findings: readonly Finding[]): readonly Passage[] {
  return [...groupBy(findings, ({ ruleId, waived }) => `${ruleId} ${waived}`).values()].map((alike) => {
    const [{ title, remedy, waived }] = alike;
    const distinct = [
      ...new Map(alike.map((one) => [one.message, { ...one, message: examples.message(one) }])).values(),
    ];
    const quoted = distinct.length > (isToDo(alike[0]) ? MAX_LISTED : MAX_MESSAGES) ? distinct.slice(0, 1) : distinct;
    // Like messages end with the same consequence.
    const sentences = quoted.flatMap(({ message }) => message.split(/(?<=\.) (?=[A-Z])/));
    const others = distinct
      .slice(quoted.length)
      .flatMap(({ elementId }) => index.get(elementId) ?? [])
      .map((one) => formatQualifiedName(one, index));
    const more = others.length > 0 && `This also concerns ${joinFirstNames([...new Set(others)], MAX_LISTED)}.`;
    const parts = [
      ...sentences.filter((one, at) => sentences.lastIndexOf(one) === at),
      more,
      waived === undefined ? adviceFrom(remedy) : `Accepted because: ${waived}`,
    ];
    return { lead: `${title}.`, text: parts.filter(Boolean).join(' ') };
  });
}

/** The risks, accepted risks and assumptions. The first `errorsShown` errors are in the summary. */
export function riskBlocks(facts: Facts, errorsShown: number): readonly Block[] {
  const {
    analysis: { findings },
    report,
  } = facts;
  const risks = largestRisks(mainSubjects(report), report)
    .slice(0, MAX_RISKS)
    .map(({ name, unavailability, remedy }) => [name, formatDowntime(unavailability), adviceFrom(remedy)]);
  const under = (text: string, blocks: readonly Block[]): Block[] =>
    blocks.length === 0 ? [] : [{ type: 'heading', text }, ...blocks];
  return [
    ...under(errorsShown > 0 ? 'Further errors' : 'Errors', list(errorsOf(facts).slice(errorsShown))),
    ...under('Risks', [
      ...list(passagesOf(facts, openFindings(findings, 'warning'))),
      ...table(['Cause', 'Downtime per year', 'What reduces it'], risks, 'The largest causes of downtime'),
    ]),
    ...under('Smaller points', list(passagesOf(facts, openFindings(findings, 'info')))),
    ...under('Values that are still missing', list(passagesOf(facts, findings.filter(isToDo)))),
    ...under(
      'Accepted risks',
      list(
        passagesOf(
          facts,
          findings.filter(({ waived }) => waived !== undefined),
        ),
      ),
    ),
    ...under('Assumptions', report.services.length === 0 ? [] : assumptionBlocks(facts)),
  ];
}

function assumptionBlocks({ report }: Facts): readonly Block[] {
  const { assumptions, warnings, standbys, defects } = report;
  const omitted = [
    'planned maintenance',
    'software faults',
    'operator errors',
    ...(report.components.some(({ remark }) => remark !== undefined)
      ? ['faults of a whole bond or switched network']
      : []),
  ];
  const ofDefects = describeDefects(defects);
  const texts = [
    `The figures are estimates by the design tool Quorate, not measurements. They leave out ${joinNames(omitted)}.`,
    `Components fail independently. ${assumptions.coveragePercent}% of failovers succeed, and an operator recovers from the others in ${assumptions.manualRecoveryHours} h. A busy server can take longer to start its services than stated.`,
    ...(standbys.length > 0
      ? ['The takeover time and the lag of a standby are taken from the design, not from the simulation.']
      : []),
    ...standbys.flatMap(({ remark }) => remark ?? []),
    ...warnings.filter((warning) => !ofDefects.includes(warning)),
  ];
  const rows = usedClasses(report).map((name) => [
    COMPONENTS[name].label,
    `${formatNumber(assumptions[`${name}MtbfHours`] / HOURS_PER_YEAR)} years`.replace(/^1 years/, '1 year'),
    `${assumptions[`${name}MttrHours`]} h`,
  ]);
  return [
    ...list(texts.map((text) => ({ text }))),
    ...table(['Component', 'Mean time between failures', 'Mean time to repair'], rows, 'Assumed reliability'),
  ];
}

import type { OmittedFinding } from '#core/model/documentSettings.ts';
import { isA } from '#core/model/element.ts';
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
import { Disk, formatStorageName } from '#kinds/common/index.ts';
import type { Facts } from './facts.ts';

const MAX_RISKS = 3;
/** The most findings of one rule that are quoted. */
const MAX_MESSAGES = 2;

/** The summary already has the goal and the single points of failure, and an unused waiver concerns only the author. */
const OMITTED_RULES = [goalNotMet.id, 'common/redundancy-not-specified', 'common/waiver-unused'];

/** The errors that are not waived. */
export function errorsOf({ analysis }: Facts): readonly Finding[] {
  return openFindings(analysis.findings, 'error');
}

/** The warnings that are printed, waived or not. */
export function risksOf(facts: Facts): readonly Finding[] {
  return printedFindings(facts).filter(
    (one) => one.severity === 'warning' && !isToDo(one) && !OMITTED_RULES.includes(one.ruleId),
  );
}

/** The findings that the author can leave out of the document. Errors are not among them. */
export function optionalFindings(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter(
    ({ severity, ruleId, waived }) => severity !== 'error' && (waived !== undefined || !OMITTED_RULES.includes(ruleId)),
  );
}

export function keyOfFinding({ ruleId, elementId }: OmittedFinding): string {
  return `${ruleId} ${elementId}`;
}

function printedFindings({ analysis: { findings, design } }: Facts): readonly Finding[] {
  const omitted = new Set(design.document?.omittedFindings?.map(keyOfFinding));
  return findings.filter((one) => one.severity === 'error' || !omitted.has(keyOfFinding(one)));
}

function openFindings(findings: readonly Finding[], severity: Finding['severity']): readonly Finding[] {
  return findings.filter(
    (one) =>
      one.severity === severity && one.waived === undefined && !isToDo(one) && !OMITTED_RULES.includes(one.ruleId),
  );
}

/** Findings of the same rule share an item. It has the rule's words for a customer, or else their messages. A remedy is a step in the editor, so it is left out. */
export function passagesOf(
  { engine, analysis: { index }, examples }: Facts,
  findings: readonly Finding[],
): readonly Passage[] {
  return [...groupBy(findings, ({ ruleId, waived }) => `${ruleId} ${waived}`).values()].map((alike) => {
    const [{ ruleId, title, waived, severity }] = alike;
    const risk = severity === 'error' ? undefined : engine.rules.find(({ id }) => id === ruleId)?.risk;
    const distinct = [...new Map(alike.map((one) => [one.message, one])).values()];
    const most = isToDo(alike[0]) ? MAX_LISTED : MAX_MESSAGES;
    const quoted = distinct.slice(0, risk === undefined ? (distinct.length > most ? 1 : most) : 0);
    const concerned = (risk === undefined ? distinct.slice(quoted.length) : alike).flatMap(({ elementId, related }) => {
      const [element, ...rest] = [elementId, ...related].flatMap((id) => index.get(id) ?? []);
      return element ? [element, ...rest.filter(({ type }) => risk !== undefined && type === element.type)] : [];
    });
    // Names add nothing if the risk concerns all elements of their type.
    const ids = new Set(concerned.map(({ id }) => id));
    const isGeneral =
      risk !== undefined && index.elements.every(({ id, type }) => ids.has(id) || type !== concerned[0]?.type);
    const others = (isGeneral ? [] : concerned)
      .toSorted((a, b) => a.order - b.order)
      .map((one) => (isA(Disk, one) ? formatQualifiedName(one, index) : formatStorageName(one, index)));
    const parts = [
      risk,
      ...quoted.map(examples.message),
      others.length > 0 &&
        `This ${risk === undefined ? 'also ' : ''}concerns ${joinFirstNames([...new Set(others)], MAX_LISTED)}.`,
      waived !== undefined && `Accepted because: ${waived}`,
    ];
    return { lead: `${title}.`, text: parts.filter(Boolean).join(' ') };
  });
}

/** The risks, accepted risks and assumptions. The first `errorsShown` errors are in the summary. */
export function riskBlocks(facts: Facts, errorsShown: number): readonly Block[] {
  const [findings, { report }] = [printedFindings(facts), facts];
  const risks = largestRisks(mainSubjects(report), report)
    .slice(0, MAX_RISKS)
    .map(({ name, unavailability, remedy }) => [name, formatDowntime(unavailability), remedy]);
  const under = (text: string, blocks: readonly Block[]): Block[] =>
    blocks.length === 0 ? [] : [{ type: 'heading', text }, ...blocks];
  return [
    ...under(
      errorsShown > 0 ? 'Further errors' : 'Errors',
      list(passagesOf(facts, errorsOf(facts)).slice(errorsShown)),
    ),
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
  const years = (count: string): string => `${count} ${count === '1' ? 'year' : 'years'}`;
  const rows = usedClasses(report).map((name) => [
    COMPONENTS[name].label,
    years(formatNumber(assumptions[`${name}MtbfHours`] / HOURS_PER_YEAR)),
    `${assumptions[`${name}MttrHours`]} h`,
  ]);
  return [
    ...list(texts.map((text) => ({ text }))),
    ...table(['Component', 'Mean time between failures', 'Mean time to repair'], rows, 'Assumed reliability'),
  ];
}

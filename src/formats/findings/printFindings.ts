import type { SourceLine } from '#core/model/imported.ts';
import { isToDo, UNKNOWN_VALUE_RULE } from '#core/model/unknownFields.ts';
import type { FindingsReport } from '#core/rules/findingsReport.ts';
import type { Finding, Severity } from '#core/rules/rule.ts';
import { printSarif } from '../sarif/printSarif.ts';
import { withoutControls } from '../plainText.ts';

/** One finding in the JSON of `quorate check`. */
export interface PlainFinding {
  readonly ruleId: string;
  readonly severity: Severity;
  readonly elementId: string;
  readonly elementName: string;
  readonly message: string;
  readonly remedy: string;
  /** Titles of the sources, joined by "; ". */
  readonly source: string;
  /** The line of an imported configuration file that the finding is about. */
  readonly origin?: SourceLine;
  /** The reason given in the waiver. Present only if waived findings were requested. */
  readonly waived?: string;
}

const WORDS: Readonly<Record<Severity, readonly [one: string, many: string]>> = {
  error: ['error', 'errors'],
  warning: ['warning', 'warnings'],
  info: ['info', 'infos'],
};

/** Findings as plain data in their order, waived ones with the reason. */
export function plainFindings(findings: readonly Finding[]): PlainFinding[] {
  return findings.map(({ ruleId, severity, elementId, elementName, message, remedy, sources, origin, waived }) => ({
    ruleId,
    severity,
    elementId,
    elementName,
    message,
    remedy,
    source: sources.map(({ title }) => title).join('; '),
    ...(origin && { origin }),
    ...(waived === undefined ? {} : { waived }),
  }));
}

/** The findings for a terminal: observed problems, then the others by severity, each with its remedy, then the to-do list and the waived findings with their reasons. */
export function findingsAsText(findings: readonly Finding[], { fileName }: Pick<FindingsReport, 'fileName'>): string {
  // A value that is not entered yet fails the check, so it is listed as an error.
  const isUnknown = (finding: Finding): boolean => isToDo(finding) && !finding.isMissingValue;
  const open = findings.filter((finding) => finding.waived === undefined && !isUnknown(finding));
  const toDo = findings.filter(isUnknown);
  const waived = findings.filter((finding) => finding.waived !== undefined);
  const blocks = [
    ...open.filter(({ isObserved }) => isObserved).map(printOpen),
    ...(['error', 'warning', 'info'] as const).flatMap((severity) =>
      open.filter((finding) => !finding.isObserved && finding.severity === severity).map(printOpen),
    ),
    ...printToDo(toDo),
    ...waived.map(
      (finding) =>
        `waived   ${finding.ruleId}\n  ${withoutControls(finding.message)}\n  Reason: ${withoutControls(finding.waived ?? '')}\n`,
    ),
  ];
  return [...blocks, `${withoutControls(fileName)}: ${summarize(open, toDo.length, waived.length)}\n`].join('\n');
}

/**
 * The findings as a JSON array, in the order of `findingsAsText`. Waived findings are omitted unless `withWaived` is set, so that scripts do not
 * count them.
 */
export function findingsAsJson(findings: readonly Finding[], options: { readonly withWaived?: boolean } = {}): string {
  const shown = findings.filter(({ waived }) => waived === undefined || options.withWaived === true);
  return `${JSON.stringify(plainFindings(shown), null, 2)}\n`;
}

/** The findings of all files as one SARIF 2.1.0 run. Waived findings are in `properties.waivedResults`, not in `results`. */
export function findingsAsSarif(reports: readonly FindingsReport[], failures: readonly string[] = []): string {
  return `${JSON.stringify(printSarif(reports, failures), null, 2)}\n`;
}

function printOpen({ severity, ruleId, message, remedy, origin }: Finding): string {
  const place = origin
    ? `  ${withoutControls(`${origin.file}:${origin.line}${origin.text && `: ${origin.text}`}`)}\n`
    : '';
  return `${WORDS[severity][0].padEnd(8)} ${ruleId}\n  ${withoutControls(message)}\n${place}  ${remedy}\n`;
}

function printToDo(findings: readonly Finding[]): readonly string[] {
  const [first] = findings;
  if (!first) return [];
  const items = findings.map(({ message }) => `  - ${withoutControls(message)}\n`);
  return [`to do    ${UNKNOWN_VALUE_RULE}\n${items.join('')}  ${first.remedy}\n`];
}

function summarize(open: readonly Finding[], toDo: number, waived: number): string {
  const counts = (['error', 'warning', 'info'] as const).map((severity) => {
    const count = open.filter((finding) => finding.severity === severity).length;
    return `${count} ${WORDS[severity][count === 1 ? 0 : 1]}`;
  });
  return `${counts.join(', ')}${toDo > 0 ? `, ${toDo} to do` : ''}${waived > 0 ? `, ${waived} waived` : ''}.`;
}

import type { Goal } from '#core/model/goal.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { ratedPoints } from '#core/resilience/risks.ts';
import { findShortfalls } from '#core/resilience/shortfalls.ts';
import { joinFirstNames, joinNames } from '#core/rules/formatNames.ts';
import type { Finding } from '#core/rules/rule.ts';
import { describeShortfalls } from './describeShortfalls.ts';
import { formatDowntime } from './figures.ts';
import { unspecifiedDomains } from './reportSections.ts';

export interface GoalVerdict {
  readonly isMet: boolean;
  /** What follows "The goal is". */
  readonly verdict: string;
  /** A sentence for each way in which it is missed. */
  readonly missed: readonly string[];
  /** What the goal leaves out, as one sentence. Empty if it leaves out nothing. */
  readonly omissions: string;
}

/** Whether a design meets its goal. With an error, waived or not, the figures may not hold. */
export function judgeGoal(goal: Goal, report: ResilienceReport, findings: readonly Finding[]): GoalVerdict {
  const missed = describeShortfalls(findShortfalls(goal, report), report).map(({ text }) => text);
  const isMet = missed.length === 0 && findings.every(({ severity }) => severity !== 'error');
  const isShallow = goal.maxDowntimeMinutes !== undefined && report.services.some(({ order }) => order < 2);
  const remark = isMet
    ? isShallow && ' for single failures; pairs were not searched'
    : missed.length === 0 && ' until the errors are fixed';
  const verdict = `${isMet ? 'met' : 'not met'}${remark || ''}`;
  return { isMet, verdict, missed, omissions: describeOmissions(goal, report) };
}

function describeOmissions(goal: Goal, report: ResilienceReport): string {
  const main = mainSubjects(report);
  const [client] = report.services
    .filter(({ role, isStandby }) => role === 'client' && !isStandby)
    .toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1));
  const withSite = Math.max(0, ...main.map(({ unavailabilityWithSiteLoss }) => unavailabilityWithSiteLoss ?? 0));
  const points = ratedPoints(report).map(({ name }) => name);
  const domains = unspecifiedDomains(report);
  const hasDowntime = goal.maxDowntimeMinutes !== undefined;
  const parts = [
    hasDowntime && withSite > 0 && `the loss of a site (with it, up to ${formatDowntime(withSite)} per year)`,
    hasDowntime && domains.length > 0 && `the failures of ${joinNames(domains)}, which the design does not specify`,
    goal.maxRtoSeconds !== undefined && points.length > 0 && `the time to repair ${joinFirstNames(points)}`,
    goal.maxRpoSeconds !== undefined && 'the data that is lost with a whole site',
    client && `the clients of the storage, such as ${client.name} (${formatDowntime(client.unavailability)} per year)`,
  ].filter(Boolean);
  return parts.length === 0 ? '' : `The goal leaves out ${parts.join('; ')}.`;
}

import { groupBy } from '#core/model/groupBy.ts';
import { PHASE_LABELS, type ResilienceReport } from '#core/resilience/report.ts';
import type { Shortfall } from '#core/resilience/shortfalls.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { formatDuration, formatNumber, createNameLookup, type NameOf } from './figures.ts';

/** One sentence for the services that miss a criterion in the same way. */
export interface ShortfallText {
  readonly serviceIds: readonly string[];
  readonly text: string;
}

export function describeShortfalls(
  shortfalls: readonly Shortfall[],
  report: ResilienceReport,
): readonly ShortfallText[] {
  const nameOf = createNameLookup(report);
  return [...groupBy(shortfalls, (one) => predicateOf(one, nameOf, true)).values()].map((alike) => {
    const names = [...new Set(alike.map(({ service }) => service.name))];
    return {
      serviceIds: alike.map(({ service }) => service.id),
      text: `${joinNames(names)} ${predicateOf(alike[0], nameOf, names.length === 1)}`,
    };
  });
}

function predicateOf(shortfall: Shortfall, nameOf: NameOf, isOne: boolean): string {
  const { service } = shortfall;
  const [has, does, is] = isOne ? ['has', 'does', 'is'] : ['have', 'do', 'are'];
  if (service.status === 'data-lost') return `${has} corrupted data even without a failure.`;
  if (service.unavailability === null) return `${is} not available even without a failure.`;
  if ('causeIds' in shortfall) {
    if (shortfall.causeIds.length > 0)
      return `${does} not survive the loss of ${shortfall.causeIds.map(nameOf).join(' or ')}.`;
    return shortfall.criterion === 'site'
      ? `${has} a server or storage system in no site, so the loss of a site cannot be analyzed.`
      : `${has} storage whose switches are unknown, so their loss cannot be analyzed.`;
  }
  const { criterion, actual, limit } = shortfall;
  if (criterion === 'rto' && actual === null && service.missedFailovers.length > 0) {
    const causes = service.missedFailovers.map(nameOf).join(' or ');
    return `${does} not fail over after a failure of ${causes}, so the outage lasts until the repair; the goal is an RTO of ${limit} s.`;
  }
  if (actual === null) {
    const { rtoSeconds, worstRtoSeconds = rtoSeconds, rpoSeconds } = service.reasons;
    return `${has} no known ${criterion.toUpperCase()}. ${criterion === 'rto' ? worstRtoSeconds : rpoSeconds}`;
  }
  // The usual rounding could make the value look as if it met the goal.
  const amount = Number(formatNumber(actual)) > limit ? formatNumber(actual) : `just over ${limit}`;
  if (criterion === 'downtime')
    return `${has} an estimated ${amount} min of downtime per year; the goal is ${limit} min.`;
  if (criterion === 'rpo') return `${has} an RPO of ${amount} s; the goal is ${limit} s.`;
  const [longest] = service.worstRtoPhases.toSorted((a, b) => b.seconds - a.seconds);
  const phase = longest
    ? ` The longest phase is “${PHASE_LABELS[longest.phase]}”, ${formatDuration(longest.seconds)} (${longest.basis}).`
    : '';
  const seconds = Math.round(actual) > limit ? Math.round(actual) : amount;
  return `${has} an RTO of ${seconds} s after a failure of ${nameOf(service.worstRtoCauseId ?? '')}; the goal is ${limit} s.${phase}`;
}

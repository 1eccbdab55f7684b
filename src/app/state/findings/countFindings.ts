import { memoize } from '#core/lazy.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import type { Finding, Severity } from '#core/rules/rule.ts';
import { groupByCause } from './groupByCause.ts';

/** The number of findings of each severity, without the waived ones and the to-do list. A cause counts once. */
export const countFindings = memoize((findings: readonly Finding[]): Readonly<Record<Severity, number>> => {
  const active = groupByCause(findings.filter((finding) => finding.waived === undefined && !isToDo(finding)));
  return countSeverities(active.map(([first]) => first));
});

export function countSeverities(findings: readonly Finding[]): Readonly<Record<Severity, number>> {
  const count = (severity: Severity): number => findings.filter((finding) => finding.severity === severity).length;
  return { error: count('error'), warning: count('warning'), info: count('info') };
}

import type { Finding } from '#core/rules/rule.ts';

export type BadgeSeverity = 'error' | 'warning';

/** Whether a finding gets a badge. Info findings do not: almost every element has one, and they would distract from errors and warnings. */
export function hasBadge(finding: Finding): finding is Finding & { readonly severity: BadgeSeverity } {
  return finding.severity !== 'info' && finding.waived === undefined && !finding.isMissingValue;
}

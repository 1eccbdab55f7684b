import { groupBy } from '#core/model/groupBy.ts';
import type { Finding } from '#core/rules/rule.ts';

/** The findings with one cause and one severity, in their order. In each group, one that has a fix comes first. */
export function groupByCause(findings: readonly Finding[]): readonly (readonly [Finding, ...Finding[]])[] {
  const groups = groupBy(findings, causeOf);
  return [...groups.values()].map((group) => {
    const first = group.find(({ fix }) => fix) ?? group[0];
    return [first, ...group.filter((one) => one !== first)];
  });
}

/** A key that is equal for the findings that count as one. */
export function causeOf(finding: Finding): string | Finding {
  return finding.cause === undefined ? finding : JSON.stringify([finding.cause, finding.severity, finding.waived]);
}

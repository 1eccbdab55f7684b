import type { Finding } from './rule.ts';

/** How an edit changes the findings. */
export interface FindingsDiff {
  readonly gone: readonly Finding[];
  readonly come: readonly Finding[];
}

/**
 * The findings that only one of two designs has, ignoring waived ones. A finding whose message changed but whose rule and element
 * did not counts as unchanged.
 */
export function diffFindings(before: readonly Finding[], after: readonly Finding[]): FindingsDiff {
  const [old, now] = [active(before), active(after)];
  const gone = without(old, now, exactly);
  const come = without(now, old, exactly);
  return { gone: without(gone, come, byPlace), come: without(come, gone, byPlace) };
}

/** The errors and warnings that an edit adds. */
export function addedProblems(before: readonly Finding[], after: readonly Finding[]): readonly Finding[] {
  return diffFindings(before, after).come.filter(({ severity }) => severity !== 'info');
}

function active(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter((finding) => finding.waived === undefined);
}

const byPlace = ({ ruleId, elementId }: Finding): string => `${ruleId} ${elementId}`;
const exactly = (finding: Finding): string => `${byPlace(finding)} ${finding.message}`;

/** Multiset difference: each finding in the second list removes one finding with the same key from the first. */
function without(
  findings: readonly Finding[],
  others: readonly Finding[],
  keyOf: (finding: Finding) => string,
): readonly Finding[] {
  const counts = new Map<string, number>();
  for (const other of others) counts.set(keyOf(other), (counts.get(keyOf(other)) ?? 0) + 1);
  return findings.filter((finding) => {
    const count = counts.get(keyOf(finding)) ?? 0;
    counts.set(keyOf(finding), count - 1);
    return count <= 0;
  });
}

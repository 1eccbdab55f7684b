import type { Finding } from '#core/rules/rule.ts';

export type FindingKey = Pick<Finding, 'ruleId' | 'elementId' | 'message'>;

/** What identifies a finding. Unlike the finding, it can be sent to a worker. */
export function keyOf({ ruleId, elementId, message }: Finding): FindingKey {
  return { ruleId, elementId, message };
}

/** Finds the same finding in a newer result, because a displayed finding and its fix may be out of date. */
export function findSameFinding(
  { ruleId, elementId, message }: FindingKey,
  findings: readonly Finding[],
): Finding | undefined {
  return findings.find((one) => one.ruleId === ruleId && one.elementId === elementId && one.message === message);
}

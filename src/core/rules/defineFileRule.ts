import type { Rule } from './rule.ts';

/** A rule for a mistake that only imported files can contain. The import detects it and records it on an element. */
export function defineFileRule(rule: Omit<Rule, 'appliesTo' | 'check'>): Rule {
  return {
    ...rule,
    appliesTo: 'all',
    check: ({ imported }) =>
      (imported?.mistakes ?? []).flatMap(({ ruleId, message, ...origin }) =>
        ruleId === rule.id ? [{ message, origin }] : [],
      ),
  };
}

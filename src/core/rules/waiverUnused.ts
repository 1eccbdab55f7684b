import type { Rule } from './rule.ts';

/**
 * An unused waiver is a finding because it would hide the next occurrence of the problem. The rule runner reports it,
 * since that requires the results of all other rules. This definition lets it be listed and documented like any rule.
 */
export const waiverUnused: Rule = {
  id: 'common/waiver-unused',
  title: 'Unused waiver',
  severity: 'info',
  remedy: 'Remove the waiver.',
  sources: [{ title: 'Quorate: every waiver requires a reason' }],
  appliesTo: [],
  check: () => [],
};

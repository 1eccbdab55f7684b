import { defineRule } from '#core/rules/rule.ts';
import { isStatedDependency, simulateFailures, reportSinglePoint, SPECIFIC_RULES } from '../singlePoints.ts';

export const rule = defineRule({
  id: 'common/redundancy-not-specified',
  title: 'Single point of failure unless it is redundant internally',
  severity: 'info',
  remedy:
    'Connect a network through two switches, and each server to both with a bond. For a storage system, replicate its data to a second one, or waive the finding if its internal redundancy is sufficient.',
  sources: [{ title: 'Clusters from Scratch, introduction' }],
  appliesTo: 'all',
  scope: 'design',
  yieldsTo: SPECIFIC_RULES,
  prepare: simulateFailures,
  check: (element, context) => (isStatedDependency(element) ? [] : reportSinglePoint(element, context)),
});

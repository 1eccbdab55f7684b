import { defineRule } from '#core/rules/rule.ts';
import { isStatedDependency, simulateFailures, reportSinglePoint, SPECIFIC_RULES } from '../singlePoints.ts';

export const rule = defineRule({
  id: 'common/single-point-of-failure',
  title: 'Single point of failure',
  severity: 'warning',
  labSeverity: 'info',
  remedy:
    'Remove the dependency on this element, or make the services fail over without it. Simulate its failure to see why they stop.',
  sources: [{ title: 'Clusters from Scratch, introduction' }],
  appliesTo: 'all',
  scope: 'design',
  yieldsTo: SPECIFIC_RULES,
  prepare: simulateFailures,
  check: (element, context) => (isStatedDependency(element) ? reportSinglePoint(element, context) : []),
});

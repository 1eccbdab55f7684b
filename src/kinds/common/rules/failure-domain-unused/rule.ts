import { defineRule } from '#core/rules/rule.ts';
import { FailureDomain } from '../../model/elements/index.ts';
import { dependentsOf } from '../../model/servers/failureDomains.ts';

export const rule = defineRule({
  id: 'common/failure-domain-unused',
  title: 'Unused power feed or switch',
  severity: 'info',
  remedy: 'Connect it to every element that depends on it, or remove it from the design.',
  sources: [{ title: 'Quorate: a failure affects all dependent elements' }],
  appliesTo: [FailureDomain],
  check(domain, { index }) {
    return dependentsOf(domain, index).length > 0 ? [] : [{ message: `No element depends on ${domain.name}.` }];
  },
});

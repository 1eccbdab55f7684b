import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { VIRTUAL_ADDRESS } from '#kinds/common/index.ts';

export const rule = defineConflictRule({
  id: 'cluster/floating-address-collision',
  title: 'Virtual IP address already in use',
  severity: 'error',
  remedy: 'Choose an unused address.',
  sources: [{ title: 'ip-address(8)' }, { title: 'arping(8)' }],
  field: 'ip',
  claims: [VIRTUAL_ADDRESS],
  scope: 'design',
  message: ({ ip }, { names }) => `The virtual IP address ${ip} is also used by ${names}.`,
});

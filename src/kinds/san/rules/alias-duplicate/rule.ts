import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { LUN_ALIAS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/alias-duplicate',
  title: 'Duplicate multipath alias',
  severity: 'error',
  remedy: 'Use different aliases for the LUNs that one server sees.',
  sources: [{ title: 'multipath.conf(5), alias' }],
  field: 'alias',
  claims: [LUN_ALIAS],
  scope: 'design',
});

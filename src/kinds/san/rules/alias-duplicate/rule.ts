import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { LUN_ALIAS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/alias-duplicate',
  title: 'Duplicate multipath alias',
  severity: 'error',
  remedy: 'Assign different aliases to the LUNs of one array or server.',
  sources: [{ title: 'multipath.conf(5), alias' }],
  field: 'alias',
  claims: [LUN_ALIAS],
  scope: 'design',
});

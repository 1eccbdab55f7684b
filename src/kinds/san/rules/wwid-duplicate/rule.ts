import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { LUN_WWID } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/wwid-duplicate',
  title: 'Duplicate WWID',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Enter the WWID of each LUN as shown by multipath -ll.',
  sources: [{ title: 'multipath.conf(5), wwid' }],
  field: 'wwid',
  claims: [LUN_WWID],
  scope: 'design',
});

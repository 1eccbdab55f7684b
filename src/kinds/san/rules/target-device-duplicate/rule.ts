import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { LUN_BACKSTORE } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/target-device-duplicate',
  title: 'Two LUNs share a backstore device',
  severity: 'error',
  remedy: 'Enter a separate backstore device for each LUN.',
  sources: [{ title: 'targetcli(8), backstores' }],
  claims: [LUN_BACKSTORE],
  yieldsTo: ['san/alias-duplicate'],
});

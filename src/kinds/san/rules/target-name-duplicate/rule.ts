import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { TARGET_NAME } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/target-name-duplicate',
  title: 'Duplicate target name',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Enter the unique target name of each array.',
  sources: [{ title: 'RFC 7143, iSCSI names' }],
  claims: [TARGET_NAME],
  scope: 'design',
});

import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { TARGET_IQN } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/iscsi-target-name-duplicate',
  title: 'Duplicate IQN of an iSCSI target',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Enter a unique IQN for each target.',
  sources: [{ title: 'RFC 7143, iSCSI names' }],
  claims: [TARGET_IQN],
  scope: 'design',
  yieldsTo: ['common/services-share-a-unit'],
});

import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { FILER_ADDRESS, HEAD_ADDRESSES } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'nas/address-taken',
  title: 'Filer address already in use',
  severity: 'error',
  remedy: 'Assign an unused address to the filer.',
  sources: [{ title: 'ip-address(8)' }],
  field: 'ip',
  claims: [FILER_ADDRESS, HEAD_ADDRESSES],
  scope: 'design',
});

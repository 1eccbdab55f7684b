import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { SERVER_ADDRESS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/address-duplicate',
  title: 'Duplicate IP address',
  severity: 'error',
  remedy: 'Assign a unique IP address to each interface.',
  sources: [{ title: 'ip-address(8)' }, { title: 'pcs cluster setup: duplicate addresses' }],
  field: 'ip',
  claims: [SERVER_ADDRESS],
  originFields: ['address.ip'],
  scope: 'design',
  message: (address, { names, index }) => `${formatQualifiedName(address, index)} is also assigned to ${names}.`,
});

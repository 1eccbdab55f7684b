import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { FABRIC_NETWORK } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/fabrics-share-network',
  title: 'Two iSCSI fabrics share a subnet',
  severity: 'warning',
  remedy: 'Assign a separate subnet to each fabric.',
  sources: [{ title: 'open-iscsi README, 8.1: multiple interfaces' }],
  claims: [FABRIC_NETWORK],
  scope: 'design',
  message: ({ name, networkId = '' }, { names, index }) =>
    `${name} shares ${formatName(index, networkId)} with ${names}, so a server routes their paths through the same interface.`,
});

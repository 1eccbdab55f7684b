import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { INITIATOR_NAME } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/initiator-name-duplicate',
  title: 'Duplicate initiator name',
  severity: 'error',
  remedy: 'Assign a unique initiator name to each server, including cloned machines.',
  sources: [{ title: '/etc/iscsi/initiatorname.iscsi, header' }],
  field: 'wwn',
  claims: [INITIATOR_NAME],
  originFields: ['san-initiator.wwn', 'san-array.transport'],
  scope: 'design',
  message: (initiator, { names, index }) =>
    `${formatQualifiedName(initiator, index)} has the same initiator name as ${names}.`,
});

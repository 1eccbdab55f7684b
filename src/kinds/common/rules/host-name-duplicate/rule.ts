import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { SERVER_NAME } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/host-name-duplicate',
  title: 'Duplicate hostname',
  severity: 'error',
  remedy: 'Assign a unique hostname to each server.',
  sources: [{ title: 'hostname(7)' }, { title: 'drbd.conf(5), on' }, { title: 'corosync.conf(5), nodelist' }],
  field: 'hostName',
  claims: [SERVER_NAME],
  originFields: ['server.hostName'],
  scope: 'design',
});

import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { FILER_NAME, NFS_SERVER_NAME } from '../../model/claims.ts';
import type { NfsHost } from '../../model/nfsHosts.ts';

export const rule = defineConflictRule<NfsHost>({
  id: 'nas/host-name-taken',
  title: 'NFS server hostname already in use',
  severity: 'error',
  remedy: 'Assign a unique hostname to the NFS server.',
  sources: [{ title: 'hostname(7)' }],
  field: 'hostName',
  claims: [FILER_NAME, NFS_SERVER_NAME],
  originFields: ['filer.hostName', 'nfs-server.hostName'],
  scope: 'design',
});

import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { MOUNT_POINT } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/mount-path-duplicate',
  title: 'Duplicate mount point on a server',
  severity: 'error',
  remedy: 'Change the mount point of one of the mounts.',
  sources: [{ title: 'mount(8)' }, { title: 'findmnt(8), --verify' }],
  field: 'path',
  claims: [MOUNT_POINT],
  reports: ({ overlap }) => overlap === 'same',
  message: (mount, { names, index }) =>
    `${formatQualifiedName(mount, index)} uses the mount point ${mount.path}, where ${names} can also be mounted on the same server.`,
});

import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { MOUNT_POINT } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/mount-hidden-by-another',
  title: 'Mount hidden by another mount',
  severity: 'error',
  remedy: 'Use mount points that are not nested, or make both mounts fail over together.',
  sources: [
    { title: 'mount(8)' },
    { title: 'findmnt(8), --verify' },
    { title: 'systemd.mount(5), Automatic Dependencies' },
    { title: 'Pacemaker Explained, groups' },
  ],
  field: 'path',
  claims: [MOUNT_POINT],
  reports: ({ overlap }) => overlap === 'inside',
  message: (mount, { names, index }) =>
    `${formatQualifiedName(mount, index)} at ${mount.path} is nested under ${names}, which the cluster mounts later. The inner mount is then hidden.`,
});

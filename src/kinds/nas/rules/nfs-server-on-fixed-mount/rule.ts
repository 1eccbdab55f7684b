import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isFloating, Mount } from '#kinds/common/index.ts';
import { NfsServer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/nfs-server-on-fixed-mount',
  title: 'NFS server exports a mount that cannot fail over',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Add another cluster node as a standby server for the mount.',
  sources: [{ title: 'ocf_heartbeat_nfsserver(7)' }, { title: 'Pacemaker Explained, groups' }],
  field: 'mountId',
  appliesTo: [NfsServer],
  check(server, { index }) {
    const mount = index.find(Mount, server.mountId);
    if (!mount || isFloating(mount)) return [];
    return [
      {
        message: `${server.name} exports ${formatQualifiedName(mount, index)}, which does not fail over, so the cluster manager does not start ${server.name} or move its address.`,
        related: [mount.id],
      },
    ];
  },
});

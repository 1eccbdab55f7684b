import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount, mountingServers, removeOptions } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';
import { formatOptions } from '../../model/formatOptions.ts';
import { localLocks } from '../localLocks.ts';

export const rule = defineRule({
  id: 'nas/locks-local',
  title: 'Local locking on a shared NFS export',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Remove nolock and local_lock, or use NFS 4.1 or 4.2, which have built-in locking.',
  sources: [{ title: 'nfs(5), nolock and local_lock' }],
  appliesTo: [Mount],
  check(mount, { index }) {
    const served = index.find(Export, mount.sourceId);
    const local = localLocks(mount, served);
    if (!served || local.length === 0 || mountingServers(mount, index).all < 2) return [];
    const said = formatOptions(local);
    return [
      {
        message: `${formatQualifiedName(mount, index)} specifies ${said}, so its locks on ${served.name} are not visible to other servers.`,
        related: [served.id],
        fix: { label: `Remove ${said}`, edit: removeOptions(mount.id, local) },
      },
    ];
  },
});

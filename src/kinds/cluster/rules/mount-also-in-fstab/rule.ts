import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { Filesystem, Mount } from '#kinds/common/index.ts';

export const rule = defineFileRule({
  id: 'cluster/mount-also-in-fstab',
  title: 'Cluster mount is also in fstab',
  severity: 'warning',
  effect: 'risks-data',
  isObserved: true,
  remedy:
    'Remove the entry from fstab, or give it the option noauto. Then import the files again, or waive this finding.',
  sources: [{ title: 'fstab(5)' }, { title: 'ocf_heartbeat_Filesystem(7)' }],
  // Only a disk that all nodes can open at once can be mounted twice.
  effectOf: ({ id }, _mistake, { index, offerOf }) => {
    const mount = index.find(Mount, id);
    const filesystem = index.find(Filesystem, mount?.sourceId);
    const isShared = mount && filesystem && offerOf(filesystem.backingId, mount.serverId).concurrent;
    return isShared && !offerOf(filesystem.id, mount.serverId).concurrent ? undefined : null;
  },
});

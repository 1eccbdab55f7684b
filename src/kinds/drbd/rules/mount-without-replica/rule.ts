import { buildEdit } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import {
  isFloating,
  candidateServersOf,
  Filesystem,
  Mount,
  removeMountStandby,
  storageUsersOf,
  volumeGroupOn,
} from '#kinds/common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { resourceUnder } from '../../model/resourceUnder.ts';

export const rule = defineRule({
  id: 'drbd/mount-without-replica',
  title: 'Mount on a server without a replica',
  severity: 'error',
  remedy: 'Add a replica on the server, or remove the server from the mount.',
  sources: [
    {
      title: "DRBD user's guide, resource roles",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-resource-roles',
    },
  ],
  field: 'serverId',
  appliesTo: [Mount],
  check(mount, { index }) {
    const resource = resourceUnder(mount.sourceId, index);
    if (!resource) return [];
    const holders = new Set(diskfulReplicas(resource.id, index).map(({ serverId }) => serverId));
    const strangers = candidateServersOf(mount).filter((serverId) => !holders.has(serverId));
    if (strangers.length === 0) return [];
    const names = formatNames(strangers.map((id) => index.get(id)));
    return [
      {
        message: `${mount.name} uses ${resource.name}, which has no diskful replica on ${names}.`,
        related: strangers,
        fix:
          strangers.includes(mount.serverId) || hasToMove(mount, strangers, index) || sharesStorage(mount, index)
            ? undefined
            : {
                label: `Remove ${names} from the servers of ${mount.name}`,
                edit: buildEdit(index.catalog, (builder) => removeMountStandby(builder, mount, strangers)),
              },
      },
    ];
  },
});

/** True if a dependent of the mount, such as an NFS server, could no longer fail over without these servers. */
function hasToMove(mount: Mount, strangers: readonly ElementId[], index: DesignIndex): boolean {
  const stays = mount.standbyIds.every((id) => strangers.includes(id));
  return stays && index.referrers(mount.id).some(({ spec }) => spec.onDelete === 'cascade');
}

/** True if the mount's filesystem or volume group has other users, which must keep the same servers. */
function sharesStorage(mount: Mount, index: DesignIndex): boolean {
  if (index.by(Mount, 'sourceId', mount.sourceId ?? '').filter(isFloating).length > 1) return true;
  const storage = index.get(index.find(Filesystem, mount.sourceId)?.backingId);
  if (!storage || volumeGroupOn(storage) === '') return false;
  return storageUsersOf(index, storage.id).some(({ id }) => id !== mount.id);
}

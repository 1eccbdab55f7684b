import { buildEdit } from '#core/edits/editBuilder.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { Disk, FloatingAddress, Mount } from '#kinds/common/index.ts';
import type { Builder } from '#templates/builder.ts';
import type { DataSet } from './dataSets.ts';

/** Mount options that mean the same on every filesystem. */
const GENERAL_OPTION = /^(?:ro|rw|noatime|nodiratime|relatime|nodev|nosuid|noexec)$/;

/** Names such as "NFS Mount" would be wrong afterward. */
const NAMES_STORAGE = /\b(?:NFS|NAS|SAN|DRBD|GFS2?|OCFS2|XFS|Gluster(?:FS)?)\b/i;

/** Mounts other storage at the same paths: on every server if it is shared, and otherwise once, with failover. */
export function remount(builder: Builder, data: DataSet, storageId: ElementId, isShared: boolean): void {
  const { mounts, serverIds, services } = data;
  const [first] = mounts;
  const standbyIds = isShared ? [] : serverIds.slice(1);
  const { catalog } = builder.index;
  const kept: Mount[] = isShared ? [...mounts] : [first];
  builder.apply(
    buildEdit(catalog, (edit) => {
      for (const serverId of isShared ? serverIds : []) {
        if (mounts.every((one) => one.serverId !== serverId))
          kept.push(edit.add(Mount, first.name, { serverId, standbyIds, path: first.path, options: first.options }));
      }
      for (const mount of kept) {
        const name = NAMES_STORAGE.test(mount.name) ? mount.path : mount.name;
        edit.patch(mount, {
          name,
          standbyIds,
          backup: mount.backup ?? mounts.find((one) => one.backup)?.backup,
          options: mount.options.filter((one) => GENERAL_OPTION.test(one)),
        });
      }
      // A shared mount does not move, so its address follows a service instead.
      const followsId = (isShared ? services[0]?.id : undefined) ?? first.id;
      for (const address of mounts.flatMap(({ id }) => edit.index.by(FloatingAddress, 'followsId', id)))
        edit.patch(address, { followsId });
      edit.remove(mounts.flatMap((one) => (kept.includes(one) ? [] : one.id)));
    }),
  );
  for (const { id } of kept) builder.link(id, storageId);
  // A link to a cluster filesystem mounts it on every server, but an exported mount must still fail over.
  if (!isShared) builder.patch({ [first.id]: { standbyIds } });
  const sourceId = builder.index.find(Mount, first.id)?.sourceId ?? '';
  builder.patch({ [sourceId]: { note: data.source.note } });
  const wasLocal = isA(Disk, data.storage);
  for (const service of services) {
    const place = isShared && !wasLocal ? service : { serverId: first.serverId, standbyIds: serverIds.slice(1) };
    builder.patch({ [service.id]: { serverId: place.serverId, standbyIds: place.standbyIds } });
  }
}

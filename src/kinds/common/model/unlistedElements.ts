import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { unlisted, type Unlisted } from '#core/model/unlisted.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Disk, Filesystem, Mount, Server } from './elements/index.ts';

/** The source of a mount that names none, and another host of a cluster filesystem that is known only from fstab. */
export function unlistedElements({ index }: Pick<ViewContext, 'index'>): readonly Unlisted[] {
  return index.all(Mount).flatMap((mount): readonly Unlisted[] => {
    if (hasPlaceholder(mount, 'sourceId')) {
      const disk = unlisted(Disk, mount, { serverId: mount.serverId, purpose: 'data', device: `/dev/${mount.id}` });
      const filesystem = unlisted(Filesystem, mount, { backingId: disk.id, fsType: 'xfs' });
      const mounted = { id: mount.id, sourceId: filesystem.id };
      return [{ cause: mount, elements: [disk, filesystem, mounted] }];
    }
    const filesystem = index.find(Filesystem, mount.sourceId);
    if (!filesystem || !hasPlaceholder(filesystem, 'journals') || index.by(Mount, 'sourceId', filesystem.id).length > 1)
      return [];
    const server = unlisted(Server, mount, { hostName: mount.id });
    const other = unlisted(Mount, mount, {
      serverId: server.id,
      standbyIds: [],
      options: [],
      path: mount.path,
      sourceId: filesystem.id,
    });
    return [{ cause: filesystem, elements: [server, other] }];
  });
}

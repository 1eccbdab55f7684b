import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Filesystem, Mount } from '../elements/index.ts';

/** Mounts of a piece of storage, directly or through the filesystem on it. */
export function mountsOf(index: DesignIndex, storageId: ElementId): readonly Mount[] {
  const filesystems = index.by(Filesystem, 'backingId', storageId);
  return [storageId, ...filesystems.map((filesystem) => filesystem.id)].flatMap((id) =>
    index.by(Mount, 'sourceId', id),
  );
}

/** The mounts that run on the server or can fail over to it. */
export function mountsOn(index: DesignIndex, serverId: ElementId): readonly Mount[] {
  return [...index.by(Mount, 'serverId', serverId), ...index.by(Mount, 'standbyIds', serverId)];
}

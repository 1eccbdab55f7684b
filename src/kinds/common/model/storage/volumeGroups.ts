import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { isDlmMount, isFloating } from './dataMount.ts';
import { isClusterFilesystem } from '../elements/filesystem.ts';
import { Filesystem, Mount, Service } from '../elements/index.ts';
import { migratesLive, rawStorageOf, rawUsersOf, storageUsersOf } from './rawVolumes.ts';

/**
 * How servers use a volume group. `shared`: concurrently, with locks (lvmlockd(8)). `by-turns`: one server at a time, activated by the cluster
 * (lvmsystemid(7)). `fixed`: only its owner.
 */
export type VolumeGroupUse = 'shared' | 'by-turns' | 'fixed';

/** The name of the volume group on a storage element of any kind. Empty if it has none. */
export function volumeGroupOn(storage: ElementBase | undefined): string {
  return storage && 'volumeGroup' in storage && typeof storage.volumeGroup === 'string' ? storage.volumeGroup : '';
}

export function volumeGroupUse(storageId: ElementId, index: DesignIndex): VolumeGroupUse {
  if (index.by(Filesystem, 'backingId', storageId).some(isClusterFilesystem)) return 'shared';
  if (rawUsersOf(index, storageId).some(migratesLive)) return 'shared';
  return storageUsersOf(index, storageId).some(isFloating) ? 'by-turns' : 'fixed';
}

/** The mounts and services that need the cluster's lock manager on their servers, for a filesystem or a shared volume group. */
export function dlmUsers(index: DesignIndex): readonly (Mount | Service)[] {
  const inSharedGroups = new Set(
    storageWithVolumeGroups(index).flatMap(({ id }) =>
      volumeGroupUse(id, index) === 'shared' ? storageUsersOf(index, id) : [],
    ),
  );
  return [
    ...index.all(Mount).filter((mount) => isDlmMount(mount, index) || inSharedGroups.has(mount)),
    ...index.all(Service).filter((service) => inSharedGroups.has(service)),
  ];
}

/** The block device whose volume group moves with the mount or service, if there is one. */
export function movingGroupUnder(user: Mount | Service, index: DesignIndex): ElementId | undefined {
  const storageIds = isA(Service, user) ? rawStorageOf(user) : [index.find(Filesystem, user.sourceId)?.backingId];
  return storageIds.find(
    (id) => id !== undefined && volumeGroupOn(index.get(id)) !== '' && volumeGroupUse(id, index) === 'by-turns',
  );
}

/** All storage that holds a volume group, in the design's element order. */
export const storageWithVolumeGroups = memoize((index: DesignIndex) =>
  index.elements.filter((element) => volumeGroupOn(element) !== ''),
);

import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { diskfulReplicas } from './diskfulReplicas.ts';
import { Resource, Volume } from './elements.ts';
import { usableSize } from './metadataSize.ts';
import { remoteCopiesOf } from './remoteCopies.ts';

/** A volume's device size in bytes: the smallest backing disk minus internal metadata. Undefined if no backing disk has a known size. */
export function deviceSize(volumeId: ElementId, index: DesignIndex): number | undefined {
  const volume = index.find(Volume, volumeId);
  if (!volume) return undefined;
  const peers = metadataPeers(volumeId, index);
  const sizes = diskfulReplicas(volume.resourceId, index)
    .flatMap((replica) => replica.disks.filter((share) => share.volumeId === volumeId))
    .flatMap(({ backingId, metaId }) => {
      const size = sizeOf(backingId, index);
      return size === undefined ? [] : [usableSize(size, peers, metaId === undefined ? 'internal' : 'external')];
    });
  return sizes.length === 0 ? undefined : Math.min(...sizes);
}

/** The number of peer bitmaps in a volume's metadata. */
export function metadataPeers(volumeId: ElementId, index: DesignIndex): number {
  return bitmapSlots(index.find(Volume, volumeId)?.resourceId, index);
}

/**
 * The bitmap slots in the metadata of a resource: one per other disk, but always one for DRBD 8.4 (drbdmeta(8)). They are fixed at
 * creation, so a new pair with internal metadata gets a spare one. Its device then keeps its size when a third copy is added.
 */
export function bitmapSlots(resourceId: ElementId | undefined, index: DesignIndex): number {
  const resource = index.find(Resource, resourceId);
  if (!resource || resource.generation === '8.4') return 1;
  const replicas = diskfulReplicas(resource.id, index);
  const hasSpare =
    !resource.imported && replicas.every(({ disks }) => disks.every(({ metaId }) => metaId === undefined));
  return Math.max(hasSpare ? 2 : 1, replicas.length + remoteCopiesOf(resource.id, index).length - 1);
}

/** The size in bytes of a disk or other backing storage. */
export function sizeOf(storageId: ElementId | undefined, index: DesignIndex): number | undefined {
  const storage = index.get(storageId);
  return storage && 'size' in storage && typeof storage.size === 'number' ? storage.size : undefined;
}

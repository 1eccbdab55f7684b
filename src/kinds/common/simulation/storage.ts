import { placementOf } from '#core/model/simulationState.ts';
import { noOffer, type StorageLayer, type StorageLayers } from '#core/storage/offer.ts';
import { isClusterFilesystem, usesDlm } from '../model/elements/filesystem.ts';
import { Server, type Disk, type Filesystem } from '../model/elements/index.ts';
import { logicalDeviceOf } from '../model/storage/logicalVolumes.ts';
import { DLM_ID } from '../model/services/managedIds.ts';

/** A disk belongs to one server: that server may read and write it while both work. */
const diskLayer: StorageLayer<Disk> = {
  technology: 'a local disk',
  restsOn: () => [],
  offer: (disk, serverId, { index, simulation }) => {
    if (disk.serverId !== serverId) {
      const owner = index.find(Server, disk.serverId)?.name ?? 'another server';
      return noOffer('block', `${disk.name} belongs to ${owner}.`);
    }
    if (simulation.failed.has(serverId))
      return noOffer('block', `${index.get(serverId)?.name ?? 'The server'} is down.`);
    if (simulation.failed.has(disk.id)) return noOffer('block', `${disk.name} has failed.`);
    return { medium: 'block', access: 'read-write', concurrent: false };
  },
  systemPath: (disk, serverId) => (disk.serverId === serverId ? { device: disk.device } : undefined),
  reaches: (disk) => [disk.serverId],
  size: (disk) => disk.size,
};

/** A filesystem passes on the access of the storage below it. Only GFS2 and OCFS2 support concurrent writers (gfs2(5), ocfs2(7)). */
const filesystemLayer: StorageLayer<Filesystem> = {
  restsOn: (filesystem) => [filesystem.backingId],
  offer: (filesystem, serverId, { simulation, offerOf }) => {
    if (simulation.failed.has(filesystem.id)) return noOffer('file', `${filesystem.name} is damaged.`);
    const below = offerOf(filesystem.backingId, serverId);
    if (below.medium !== 'block') return noOffer('file', 'A filesystem requires a block device.');
    if (usesDlm(filesystem) && placementOf(simulation, DLM_ID).stalledOn?.includes(serverId)) {
      return noOffer('file', 'The lock manager waits until the failed node is fenced and the cluster has quorum.');
    }
    return { ...below, medium: 'file', concurrent: below.concurrent && isClusterFilesystem(filesystem) };
  },
  systemPath: (filesystem, serverId, paths) => {
    const below = paths.systemPath(filesystem.backingId, serverId);
    const device = logicalDeviceOf(filesystem.backingId, { ownerId: filesystem.id }, paths.index);
    return below && { ...below, device: device ?? below.device, fstype: filesystem.fsType };
  },
  reaches: (filesystem, paths) => paths.reaches(filesystem.backingId),
  recoveryServers: (filesystem, paths) => paths.recoveryServers(filesystem.backingId),
  size: (filesystem, paths) => filesystem.size ?? paths.sizeOf(filesystem.backingId),
};

/** The storage layers of this kind, by element type. */
export const storage: StorageLayers = {
  disk: diskLayer,
  filesystem: filesystemLayer,
};

/** The element types that provide no storage, with the reason. */
export const noStorage: Readonly<Record<string, string>> = {
  address: 'An address does not provide storage.',
  arrow: 'An arrow is only drawn.',
  box: 'A box is not configured, so nothing can mount it.',
  frame: 'A frame is only drawn.',
  tier: 'A tier consists of services and does not provide storage.',
  'failure-domain': 'A power feed or switch does not provide storage.',
  'floating-address': 'An address does not provide storage.',
  mount: 'A mount uses storage on one server. Its source provides the storage.',
  network: 'A network does not provide storage.',
  server: 'A server provides storage only through its disks.',
  service: 'A service stores its data on a mount and does not provide storage.',
  standby: 'A standby link only relates two elements.',
  subnet: 'A subnet does not provide storage.',
  site: 'A site contains servers and does not provide storage.',
};

import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatAllNames, formatName } from '#core/rules/formatNames.ts';
import {
  addDisk,
  addMountStandby,
  ensureFilesystem,
  Filesystem,
  findOrAddMatchingDisk,
  freeDataDisks,
  mountsOf,
  nameWithServer,
  refuseStandby,
  Server,
  whyDiskIsTaken,
  type Disk,
} from '#kinds/common/index.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Volume, type RemoteCopy, type Replica, type Resource } from '../model/elements.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';
import { filesystemOn } from './replicate.ts';
import { addVolume, resourceOn } from './resources.ts';

/**
 * Adds a further volume to a resource. Each server with a copy gets a free disk that is large enough, or else a new one. The volume is as large
 * as `given`, which becomes one of its disks. A filesystem on that disk moves onto the volume.
 */
export function addVolumeTo(resource: Resource, index: DesignIndex, given?: Disk): Verdict {
  const replicas = diskfulReplicas(resource.id, index);
  const holders = [...replicas, ...remoteCopiesOf(resource.id, index)];
  const [first] = holders;
  if (!first) return refuse(`${resource.resourceName} has no replica with a disk. Link it to a server first.`);
  const refusal = given && refuseDisk(given, resource, holders, index);
  if (refusal) return refusal;
  const label = given
    ? `Add a volume to ${resource.resourceName} on ${nameWithServer(index, given)}`
    : `Add a volume to ${resource.resourceName}`;
  return allow(
    label,
    buildEdit(index.catalog, (builder) => {
      const model =
        given ??
        holders.flatMap(({ serverId }) => freeDataDisks(index, serverId))[0] ??
        addDisk(builder, first.serverId, 'data');
      const volume = addVolume(builder, resource);
      for (const holder of holders) {
        const disk =
          holder.serverId === model.serverId ? model : findOrAddMatchingDisk(builder, model, holder.serverId);
        builder.patch<Replica | RemoteCopy>(holder, {
          disks: [...holder.disks, { volumeId: volume.id, backingId: disk.id }],
        });
      }
      // Two primaries need a cluster filesystem, unless they use the volumes raw.
      const [like] = index
        .by(Volume, 'resourceId', resource.id)
        .flatMap(({ id }) => index.by(Filesystem, 'backingId', id));
      if (resource.mode === 'dual-primary' && like) ensureFilesystem(builder, volume.id, like.fsType);
      const filesystem = filesystemOn(model, index);
      if (!filesystem) return;
      builder.patch(filesystem, { backingId: volume.id });
      for (const mount of mountsOf(index, model.id))
        for (const { serverId } of replicas) if (serverId !== mount.serverId) addMountStandby(builder, mount, serverId);
    }),
  );
}

function refuseDisk(
  disk: Disk,
  resource: Resource,
  holders: readonly (Replica | RemoteCopy)[],
  index: DesignIndex,
): Verdict | undefined {
  const [name, { resourceName }] = [nameWithServer(index, disk), resource];
  const instead = 'Drop a data disk from the palette onto the line instead.';
  const known = resourceOn(index, disk.id);
  if (known) return refuse(`${name} is already replicated by ${known.resourceName}. ${instead}`);
  const own = holders.find(({ serverId }) => serverId === disk.serverId);
  if (!own) {
    const names = formatAllNames(
      index,
      holders.map(({ serverId }) => serverId),
    );
    return refuse(`${resourceName} is stored on ${names}, not on ${formatName(index, disk.serverId)}. ${instead}`);
  }
  if (!filesystemOn(disk, index)) {
    const why = whyDiskIsTaken(index, disk);
    return why === undefined ? undefined : refuse(why);
  }
  if (resource.mode === 'dual-primary' || !('role' in own) || own.role !== 'primary')
    return refuse(
      `${name} has a filesystem, which only the single primary of ${resourceName} can bring along. ${instead}`,
    );
  return diskfulReplicas(resource.id, index)
    .flatMap(({ serverId }) => (serverId === disk.serverId ? [] : (index.find(Server, serverId) ?? [])))
    .flatMap((server) => refuseStandby(mountsOf(index, disk.id), server, index) ?? [])[0];
}

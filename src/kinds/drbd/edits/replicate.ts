import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import {
  addMountStandby,
  Disk,
  Filesystem,
  findOrAddMatchingDisk,
  fittingDisk,
  mountsOf,
  nameWithServer,
  refuseOtherCluster,
  refuseStandby,
  Server,
  whyDiskIsTaken,
} from '#kinds/common/index.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { replicaOn } from '../model/replicaOn.ts';
import { backReplica, lacksDisk, repairWith } from './repair.ts';
import { addReplica, addResource, addTieBreaker, replicasOf, resourceOn, versionSuffix } from './resources.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';
import { addRemoteCopy } from './addRemoteCopy.ts';

/** Replicates one data disk to another: creates a resource, or adds a replica if either disk already belongs to a resource. */
export function replicate(from: Disk, to: Disk, index: DesignIndex): Verdict {
  if (from.id === to.id) return refuse('A disk cannot be replicated to itself.');
  const server = index.find(Server, from.serverId)?.name ?? 'one server';
  const [ours, theirs] = [resourceOn(index, from.id), resourceOn(index, to.id)];
  if (ours && ours.id === theirs?.id) return refuse(`${ours.resourceName} already replicates these two disks.`);
  if (from.serverId === to.serverId) {
    return refuse(`Both disks are in ${server} and would fail together. Replicate to a disk on another server.`);
  }
  const [known, free] = ours ? [volumeStoredOn(from, index), to] : [volumeStoredOn(to, index), from];
  if (known && !(ours && theirs)) return addDiskTo(known, free, index);
  // The disk with the data is the source, whichever way the link is drawn.
  const [source, target] = filesystemOn(to, index) && !filesystemOn(from, index) ? [to, from] : [from, to];
  const why = whyNotSource(source, index) ?? whyDiskIsTaken(index, target);
  if (why !== undefined) return refuse(why);
  return (
    refuseTarget(source, index.find(Server, target.serverId), index) ??
    (filesystemOn(source, index) ? undefined : repairWith(from, to, index)) ??
    allow(
      `Replicate ${nameWithServer(index, source)} to ${nameWithServer(index, target)}`,
      buildEdit(index.catalog, (builder) => addResourceUnder(builder, source, target)),
    )
  );
}

/** The server must be able to take over what is mounted from the source. */
function refuseTarget(source: Disk, server: Server | undefined, index: DesignIndex): Verdict | undefined {
  if (!server) return undefined;
  return (
    refuseOtherCluster(server.id, [source.serverId], index) ?? refuseStandby(mountsOf(index, source.id), server, index)
  );
}

export function filesystemOn(disk: Disk, index: DesignIndex): Filesystem | undefined {
  return disk.purpose === 'os' ? undefined : index.by(Filesystem, 'backingId', disk.id)[0];
}

/** Why a disk cannot be the primary's disk of a new resource. It can have a filesystem. */
export function whyNotSource(disk: Disk, index: DesignIndex): string | undefined {
  return filesystemOn(disk, index) ? undefined : whyDiskIsTaken(index, disk);
}

/** Creates a resource from two disks. A filesystem on the source moves onto the volume, and its mount can then fail over. */
function addResourceUnder(builder: EditBuilder, source: Disk, target: Disk): void {
  const filesystem = filesystemOn(source, builder.index);
  const mounts = mountsOf(builder.index, source.id);
  const resource = addResource(builder, [source, target]);
  const [volume] = builder.index.by(Volume, 'resourceId', resource.id);
  if (!filesystem || !volume) return;
  builder.patch(filesystem, { backingId: volume.id });
  for (const mount of mounts) addMountStandby(builder, mount, target.serverId);
}

/** Stores a volume on one more disk: as the missing disk of the server's replica, or as a new replica. */
export function addDiskTo(volume: Volume, disk: Disk, index: DesignIndex): Verdict {
  const why = whyDiskIsTaken(index, disk);
  if (why !== undefined) return refuse(why);
  return extend(volume, { serverId: disk.serverId, name: nameWithServer(index, disk), diskIn: () => disk }, index);
}

/** Stores a volume on a server, on a free or new disk. A resource with an even number of replicas can get a tiebreaker instead. */
export function extendToServer(volume: Volume, server: Server, index: DesignIndex): Verdict | undefined {
  const resource = index.find(Resource, volume.resourceId);
  const replicas = replicasOf(index, volume.resourceId);
  const model = replicas
    .flatMap(({ disks }) => disks.filter(({ volumeId }) => volumeId === volume.id))
    .flatMap(({ backingId }) => index.find(Disk, backingId) ?? [])[0];
  const fitting = fittingDisk(index, model, server.id);
  const name = fitting ? nameWithServer(index, fitting) : `a new disk on ${server.name}`;
  const diskIn = (builder: EditBuilder): Disk => findOrAddMatchingDisk(builder, model, server.id);
  const withDisk = extend(volume, { serverId: server.id, name, diskIn }, index);
  if (!resource || replicas.length % 2 === 1 || replicas.some(({ serverId }) => serverId === server.id))
    return withDisk;
  if (remoteCopiesOf(resource.id, index).length > 0) return withDisk;
  const diskless = allow(
    `Add a diskless tiebreaker for ${resource.resourceName} on ${server.name}${versionSuffix(resource, index)}`,
    buildEdit(index.catalog, (builder) => addTieBreaker(builder, resource, server.id)),
  );
  return refuseForeignReplica(resource, server.id, index) ?? choiceOf([withDisk, diskless]);
}

interface NewBacking {
  readonly serverId: ElementId;
  readonly name: string;
  diskIn(builder: EditBuilder): Disk;
}

function extend(volume: Volume, { serverId, name, diskIn }: NewBacking, index: DesignIndex): Verdict {
  const resource = index.find(Resource, volume.resourceId);
  if (!resource) return refuse(`${volume.name} does not belong to a resource.`);
  const own = replicaOn(serverId, resource.id, index);
  if (own && lacksDisk(own, volume)) {
    return allow(
      `Use ${name} for ${resource.resourceName}`,
      buildEdit(index.catalog, (builder) => backReplica(builder, own, volume.id, diskIn(builder).id)),
    );
  }
  if (own) {
    const advice = own.role === 'tie-breaker' ? 'Delete the tiebreaker first.' : 'Use a disk on another server.';
    return refuse(`${formatName(index, serverId)} already has a replica of ${resource.resourceName}. ${advice}`);
  }
  const copy = remoteCopiesOf(resource.id, index).find((one) => one.serverId === serverId);
  if (copy?.disks.some(({ volumeId }) => volumeId === volume.id))
    return refuse(`${formatName(index, serverId)} already has a remote copy of ${resource.resourceName}.`);
  if (copy)
    return allow(
      `Use ${name} for ${resource.resourceName}`,
      buildEdit(index.catalog, (builder) =>
        builder.patch(copy, { disks: [...copy.disks, { volumeId: volume.id, backingId: diskIn(builder).id }] }),
      ),
    );
  const full = whyNoMoreReplicas(resource, index);
  if (full !== undefined) return refuse(full);
  const replica =
    refuseForeignReplica(resource, serverId, index) ??
    allow(
      `Add a replica of ${resource.resourceName} on ${formatName(index, serverId)}${versionSuffix(resource, index)}`,
      buildEdit(index.catalog, (builder) => addReplica(builder, resource, diskIn(builder))),
    );
  return choiceOf([addRemoteCopy(resource, serverId, diskIn, index), replica]) ?? replica;
}

export function refuseForeignReplica({ id }: Resource, serverId: ElementId, index: DesignIndex): Verdict | undefined {
  return refuseOtherCluster(
    serverId,
    diskfulReplicas(id, index).map((replica) => replica.serverId),
    index,
  );
}

function volumeStoredOn(disk: Disk, index: DesignIndex): Volume | undefined {
  const shares = index.by(Replica, 'serverId', disk.serverId).flatMap(({ disks }) => disks);
  return index.find(Volume, shares.find(({ backingId }) => backingId === disk.id)?.volumeId);
}

/** Why a resource cannot have one more replica with a disk, as a sentence; undefined if it can. */
export function whyNoMoreReplicas(resource: Resource, index: DesignIndex): string | undefined {
  if (remoteCopiesOf(resource.id, index).length > 0 && replicasOf(index, resource.id).length >= 2)
    return `${resource.resourceName} has a remote copy, which requires a pair. Delete the copy first.`;
  if (resource.mode === 'dual-primary' && diskfulReplicas(resource.id, index).length >= 2) {
    return `${resource.resourceName} is dual-primary, which supports only two servers. Switch it to single-primary first.`;
  }
  return undefined;
}

/** Replicates a disk to the server: to a free data disk there that is large enough, or to a new one. */
export function replicateToServer(disk: Disk, server: Server, index: DesignIndex): Verdict {
  const fitting = fittingDisk(index, disk, server.id);
  if (fitting) return replicate(disk, fitting, index);
  const why = whyNotSource(disk, index);
  if (why !== undefined) return refuse(why);
  if (server.id === disk.serverId) return refuse(`${disk.name} is already in ${server.name}.`);
  return (
    refuseTarget(disk, server, index) ??
    allow(
      `Replicate ${disk.name} to a new disk on ${server.name}`,
      buildEdit(index.catalog, (builder) => {
        addResourceUnder(builder, disk, findOrAddMatchingDisk(builder, disk, server.id));
      }),
    )
  );
}

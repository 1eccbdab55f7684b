import { firstUnclaimed } from '#core/claims/allocate.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { firstUnusedName, unusedPrefixFreeNumber } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { addDisk, assignAddress, Disk, hasAddress, joinNetwork, Network, Server } from '#kinds/common/index.ts';
import { REPLICA_NODE_ID, RESOURCE_NAME, RESOURCE_PORT, VOLUME_NUMBER } from '../model/claims.ts';
import { defaultGeneration } from '../model/defaultGeneration.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { resourcesOnServers } from '../model/switchToDrbd9.ts';
import { usedNetworkIds } from '../model/usedNetworkIds.ts';

/** The first port of DRBD's customary range (drbd.conf(5), examples). */
const FIRST_PORT = 7788;

/** Creates a resource from data disks on different servers. The first disk's server becomes the primary. */
export function addResource(builder: EditBuilder, disks: readonly Disk[]): Resource {
  const { index } = builder;
  const resourceName = firstUnusedName(index, (at) => `r${at}`, RESOURCE_NAME.namespace);
  const serverIds = disks.map((disk) => disk.serverId);
  const resource = builder.add(Resource, resourceName, {
    resourceName,
    generation: generationOn(serverIds, index),
    mode: 'single-primary',
    protocol: 'C',
    fencing: 'resource-and-stonith',
    quorum: 'off',
    onNoQuorum: 'io-error',
    port: firstUnclaimed(index, RESOURCE_PORT, (at) => FIRST_PORT + at),
    networkIds: [],
  });
  const volume = addVolume(builder, resource);
  disks.forEach((disk, nodeId) => {
    builder.add(Replica, replicaName(builder.index, resource, disk.serverId), {
      resourceId: resource.id,
      serverId: disk.serverId,
      nodeId,
      role: nodeId === 0 ? 'primary' : 'secondary',
      disks: [{ volumeId: volume.id, backingId: disk.id }],
    });
  });
  const networkIds = pathsBetween(builder, serverIds);
  builder.patch(resource, { networkIds: [...usedNetworkIds({ ...resource, networkIds })] });
  return resource;
}

/** The DRBD version that the servers use already, or else the default of the target OS. */
function generationOn(serverIds: readonly ElementId[], index: DesignIndex): Resource['generation'] {
  const used = resourcesOnServers(serverIds, index).map(({ generation }) => generation);
  return used.includes('9') ? '9' : (used[0] ?? defaultGeneration(index.design.targetOs));
}

/** The label suffix for an edit that adds a replica. A third replica switches the resource to DRBD 9 (`settle.ts`). */
export function versionSuffix(resource: Resource, index: DesignIndex): string {
  return resource.generation === '8.4' && replicasOf(index, resource.id).length >= 2 ? ', using DRBD 9' : '';
}

/** The replication network, and the ring that the servers share as a second path (drbd.conf(5), path). */
function pathsBetween(builder: EditBuilder, serverIds: readonly ElementId[]): ElementId[] {
  // Assign addresses in the order of the servers, regardless of which is primary.
  const listed = builder.index.all(Server).flatMap(({ id }) => (serverIds.includes(id) ? [id] : []));
  const replication = joinNetwork(builder, 'replication', listed);
  const ring = builder.index
    .all(Network)
    .find(
      (network) => network.purpose === 'cluster' && serverIds.every((id) => hasAddress(builder.index, id, network.id)),
    );
  return [replication.id, ...(ring ? [ring.id] : [])];
}

/** Adds a volume with the next number and a minor that no other resource has. The Filesystem agent confuses /dev/drbd1 with /dev/drbd10. */
export function addVolume(builder: EditBuilder, resource: Resource): Volume {
  const number = firstUnclaimed(builder.index, { ...VOLUME_NUMBER, scopes: [resource.id] }, (at) => at);
  const minor = unusedPrefixFreeNumber(builder.index.all(Volume).map((volume) => volume.minor));
  return builder.add(Volume, `${resource.resourceName}/${number}`, { resourceId: resource.id, number, minor });
}

/** Adds a replica on the given disk: a secondary, or the second primary of a dual-primary resource. If the resource has more volumes, each gets a new disk of matching size. */
export function addReplica(builder: EditBuilder, resource: Resource, disk: Disk): Replica {
  const role = resource.mode === 'dual-primary' ? 'primary' : 'secondary';
  const replica = putReplica(builder, resource, {
    serverId: disk.serverId,
    role,
    disks: backingsFrom(builder, resource, disk),
  });
  wantQuorum(builder, resource);
  return replica;
}

/** The disk for the first volume, and a new one on its server for each other volume. */
export function backingsFrom(builder: EditBuilder, resource: Resource, disk: Disk): Replica['disks'] {
  const [first, ...more] = builder.index.by(Volume, 'resourceId', resource.id);
  const shares = replicasOf(builder.index, resource.id).flatMap((replica) => replica.disks);
  const addTwin = (volume: Volume): Disk => {
    const share = shares.find(({ volumeId }) => volumeId === volume.id);
    return addDisk(builder, disk.serverId, 'data', builder.index.find(Disk, share?.backingId));
  };
  return [
    ...(first ? [{ volumeId: first.id, backingId: disk.id }] : []),
    ...more.map((volume) => ({ volumeId: volume.id, backingId: addTwin(volume).id })),
  ];
}

/** Adds a replica without a disk, so that a majority exists when one of two servers is lost. */
export function addTieBreaker(builder: EditBuilder, resource: Resource, serverId: ElementId): Replica {
  const replica = putReplica(builder, resource, { serverId, role: 'tie-breaker', disks: [] });
  wantQuorum(builder, resource);
  return replica;
}

function putReplica(
  builder: EditBuilder,
  resource: Resource,
  share: Pick<Replica, 'serverId' | 'role' | 'disks'>,
): Replica {
  const nodeId = firstUnclaimed(builder.index, { ...REPLICA_NODE_ID, scopes: [resource.id] }, (at) => at);
  for (const networkId of resource.networkIds) assignAddress(builder, share.serverId, networkId);
  return builder.add(Replica, replicaName(builder.index, resource, share.serverId), {
    resourceId: resource.id,
    nodeId,
    ...share,
  });
}

/** Enables majority quorum once there are three servers (drbd.conf(5), quorum), unless the resource already has a quorum policy. */
function wantQuorum(builder: EditBuilder, resource: Resource): void {
  const count = replicasOf(builder.index, resource.id).length;
  if (count >= 3 && resource.quorum === 'off') builder.patch(resource, { quorum: 'majority' });
}

function replicaName(index: DesignIndex, resource: Resource, serverId: ElementId): string {
  return `${resource.resourceName} on ${index.find(Server, serverId)?.name ?? serverId}`;
}

/** The replicas of a resource, in the design's element order. */
export function replicasOf(index: DesignIndex, resourceId: ElementId): readonly Replica[] {
  return index.by(Replica, 'resourceId', resourceId);
}

/** The resource that stores its data on a disk. */
export function resourceOn(index: DesignIndex, backingId: ElementId): Resource | undefined {
  const replica = index
    .referrers(backingId)
    .map((referrer) => referrer.element)
    .find((element) => isA(Replica, element));
  return isA(Replica, replica) ? index.find(Resource, replica.resourceId) : undefined;
}

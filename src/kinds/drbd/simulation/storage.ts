import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  noOffer,
  type Offer,
  type StorageContext,
  type StorageLayer,
  type StorageLayers,
} from '#core/storage/offer.ts';
import { activationNeeds, logicalVolumePath, offerThroughGroup, volumeGroupOn } from '#kinds/common/index.ts';
import { deviceSize } from '../model/deviceSize.ts';
import { drbdDevice, promotionNeeds } from '../model/drbdDevice.ts';
import { Replica, Resource, type Volume } from '../model/elements.ts';
import { hasFencedTieBreaker } from '../model/fencedTieBreaker.ts';
import { storageUnder } from '../model/storageUnder.ts';
import { pairOf, volumeFacts, type ResourceFacts } from './facts.ts';
import { primariesOf } from './primaries.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';
import { isServing } from './remoteStates.ts';

/**
 * The storage layer of a DRBD device. Only a primary can open it; a secondary refuses even reads (DRBD user's guide, resource
 * roles). A primary that has lost its disk continues over the network.
 */
const volumeLayer: StorageLayer<Volume> = {
  technology: 'DRBD',
  restsOn: (volume, index) => backingsOf(volume, index).flatMap(({ storageIds }) => storageIds),
  offer: (volume, serverId, context) =>
    offerThroughGroup(offerDevice(volume, serverId, context), volume, serverId, context),
  systemPath: (volume, serverId, paths) => {
    if (!volumeLayer.reaches(volume, paths).includes(serverId)) return undefined;
    const group = volumeGroupOn(volume);
    return { device: group === '' ? drbdDevice(volume) : logicalVolumePath(group) };
  },
  needs: (volume, index) => [...promotionNeeds(volume, index), ...activationNeeds(volume, index)],
  reaches: (volume, { index }) =>
    index
      .by(Replica, 'resourceId', volume.resourceId)
      .filter((replica) => replica.role !== 'tie-breaker')
      .map((replica) => replica.serverId),
  recoveryServers: (volume, { index }) => remoteCopiesOf(volume.resourceId, index).map(({ serverId }) => serverId),
  size: (volume, { index }) => deviceSize(volume.id, index),
};

function offerDevice(volume: Volume, serverId: ElementId, context: StorageContext): Offer {
  const resource = context.index.find(Resource, volume.resourceId);
  if (!resource) return noOffer('block', `${volume.name} does not belong to a resource.`);
  const refusal = refusalOf(volume, resource, serverId, context);
  if (refusal !== undefined) return noOffer('block', refusal);
  return { medium: 'block', access: 'read-write', concurrent: resource.mode === 'dual-primary' };
}

function refusalOf(
  volume: Volume,
  resource: Resource,
  serverId: ElementId,
  { index, simulation, offerOf }: StorageContext,
): string | undefined {
  const server = index.get(serverId)?.name ?? 'The server';
  const replica = index.by(Replica, 'resourceId', resource.id).find((candidate) => candidate.serverId === serverId);
  if (simulation.failed.has(serverId)) return `${server} is down.`;
  if (
    remoteCopiesOf(resource.id, index).some(
      (copy) => copy.serverId === serverId && isServing(copy, { index, simulation }),
    )
  )
    return undefined;
  if (!replica) return `${server} has no replica of ${resource.resourceName}.`;
  if (simulation.failed.has(resource.id) || simulation.failed.has(volume.id))
    return `${resource.resourceName} has failed.`;
  if (!primariesOf(resource, simulation).includes(serverId)) {
    return `${server} is secondary for ${resource.resourceName} and cannot open the device.`;
  }
  const blocked = simulation.effects['starts-blocked'].get(replica.id);
  if (blocked !== undefined) return blocked;
  const facts = volumeFacts(simulation, resource.id, volume.id);
  if (facts?.replicas[serverId]?.quorate === false) {
    const effect = resource.onNoQuorum === 'suspend-io' ? 'writes are suspended' : 'writes fail with I/O errors';
    return `${server} has lost DRBD quorum for ${resource.resourceName}: ${effect}.`;
  }
  const lost = hasFencedTieBreaker(resource)
    ? index
        .by(Replica, 'resourceId', resource.id)
        .find(
          (peer) => peer.role === 'tie-breaker' && facts?.connected.includes(pairOf(peer.serverId, serverId)) === false,
        )
    : undefined;
  if (lost)
    return `${server} has suspended I/O on ${resource.resourceName}: the fence-peer handler fails for the lost tiebreaker ${index.get(lost.serverId)?.name}.`;
  const usable = backingsOf(volume, index).filter(
    ({ serverId: holder, storageIds }) =>
      (holder === serverId || facts?.connected.includes(pairOf(holder, serverId)) === true) &&
      isUpToDate(facts, holder) &&
      storageIds.every((id) => offerOf(id, holder).access === 'read-write'),
  );
  return usable.length > 0
    ? undefined
    : `${server} has no access to an up-to-date replica of ${resource.resourceName}.`;
}

function isUpToDate(facts: ResourceFacts | undefined, serverId: ElementId): boolean {
  const disk = facts?.replicas[serverId]?.disk;
  return disk === undefined || disk === 'UpToDate';
}

/** The storage of a volume on each server: the backing disk, and the metadata device if that is external. */
function backingsOf(
  volume: Volume,
  index: DesignIndex,
): readonly { serverId: ElementId; storageIds: readonly ElementId[] }[] {
  return index
    .by(Replica, 'resourceId', volume.resourceId)
    .flatMap((replica) =>
      replica.role === 'tie-breaker'
        ? []
        : replica.disks
            .filter((disk) => disk.volumeId === volume.id)
            .map((disk) => ({ serverId: replica.serverId, storageIds: storageUnder(disk) })),
    );
}

/** The storage layers of this kind, by element type. */
export const storage: StorageLayers = { 'drbd-volume': volumeLayer };

/** The element types that provide no storage, with the reason. */
export const noStorage: Readonly<Record<string, string>> = {
  'drbd-resource': 'A resource provides storage through its volumes.',
  'drbd-remote-copy': 'A remote copy is used only after a takeover.',
  'drbd-replica': 'A replica does not provide storage directly. The backing disks and the volume contain the data.',
};

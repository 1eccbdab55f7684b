import type { Assumptions } from '#core/model/assumptions.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { fail, succeed } from '#core/result.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { ANY_CLIENT } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type {
  CapacityFigures,
  DataStatus,
  KindResilience,
  Recovery,
  ServedStorage,
} from '#kinds/contract/kindResilience.ts';
import { deviceSize } from '../model/deviceSize.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { resyncLimit } from '../model/initialSync.ts';
import { pairsOf } from '../model/pairs.ts';
import { slowestLink } from '../model/slowestLink.ts';
import { storageUnder } from '../model/storageUnder.ts';
import { usedNetworkIds } from '../model/usedNetworkIds.ts';
import { factsOfVolumes, pairOf, resourceFacts, volumeFacts, type ResourceFacts } from '../simulation/facts.ts';
import { primariesOf } from '../simulation/primaries.ts';
import { recoveryPhases } from './recoveryPhases.ts';
import { remedies } from './remedies.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';
import { isServing } from '../simulation/remoteStates.ts';

export const resilience: KindResilience = {
  remedies,
  volumeTraits: (element) => {
    if (isA(Resource, element)) return { resourceName: element.resourceName !== '', port: 0 };
    if (isA(Volume, element)) return { minor: 0, volumeGroup: Boolean(element.volumeGroup) };
    return isA(Replica, element) ? {} : undefined;
  },
  componentClass: () => undefined,
  assumedConnection: (resource, index) =>
    isA(Resource, resource)
      ? {
          serverIds: index.by(Replica, 'resourceId', resource.id).map(({ serverId }) => serverId),
          networkIds: usedNetworkIds(resource),
          purpose: 'replication',
          fieldsFor: (id) => ({ networkIds: [id] }),
        }
      : undefined,
  servedStorage: (element, paths) => (isA(Volume, element) ? servedVolume(element, paths) : undefined),
  dataStatus: (storage, view, statusOf) => (isA(Volume, storage) ? volumeStatus(storage, view, statusOf) : undefined),
  recoveryPhases,
  isUnfenced: writesApart,
  whyWritesAreLost: (storage, lostServerId, { index, simulation }) => {
    const resource = isA(Volume, storage) ? index.find(Resource, storage.resourceId) : undefined;
    if (!resource || !primariesOf(resource, simulation).includes(lostServerId)) return undefined;
    if (resource.protocol === 'A')
      return `${resource.name} uses protocol A, so the writes in the send buffer and in transit are lost.`;
    const mayLag = resource.onCongestion !== undefined && resource.onCongestion !== 'block';
    return mayLag ? `The secondary of ${resource.name} falls behind without limit during congestion.` : undefined;
  },
  capacity: (element, paths, assumptions) =>
    isA(Volume, element) ? capacityOf(element, paths, assumptions) : undefined,
  describeDivision,
};

/** True if a resource that nothing keeps from a split brain goes on while two of its running replicas are disconnected. */
function writesApart({ subject, after: { index, simulation } }: Recovery): boolean {
  return subject.stack.some((volume) => {
    if (!isA(Volume, volume) || !simulation.effects['risks-split-brain'].has(volume.id)) return false;
    const connected = resourceFacts(simulation, volume.resourceId)?.connected ?? [];
    const running = diskfulReplicas(volume.resourceId, index).filter(
      ({ serverId }) => !simulation.failed.has(serverId),
    );
    return pairsOf(running.map(({ serverId }) => serverId)).some(([a, b]) => !connected.includes(pairOf(a, b)));
  });
}

function servedVolume({ id }: Volume, paths: PathContext): ServedStorage {
  const serverIds = paths.reaches(id);
  const hostsIn = (view: ViewContext): readonly ElementId[] =>
    serverIds.filter((serverId) => view.offerOf(id, serverId).access !== 'none');
  return { access: 'block', serverIds, hostsIn, userIn: (view) => hostsIn(view)[0] ?? ANY_CLIENT };
}

function volumeStatus(
  volume: Volume,
  { index, simulation }: ViewContext,
  statusOf: (id: ElementId) => DataStatus,
): DataStatus {
  const facts = volumeFacts(simulation, volume.resourceId, volume.id);
  if (!facts) return 'available';
  if (remoteCopiesOf(volume.resourceId, index).some((copy) => isServing(copy, { index, simulation })))
    return 'degraded';
  if (divergedPairs(facts).length > 0) return 'split-brain';
  const copies = diskfulReplicas(volume.resourceId, index).map(({ serverId, disks }) => ({
    ...facts.replicas[serverId],
    below: disks
      .filter(({ volumeId }) => volumeId === volume.id)
      .flatMap(storageUnder)
      .map(statusOf),
  }));
  const lengthOf = ({ generations = [] }: { readonly generations?: readonly number[] }): number => generations.length;
  const newest = Math.max(...copies.map(lengthOf));
  if (!copies.some((copy) => lengthOf(copy) === newest && !copy.below.includes('data-lost'))) return 'data-lost';
  const isComplete = facts.connected.length === pairsOf(Object.keys(facts.replicas)).length;
  return isComplete && copies.every(({ disk, below }) => disk === 'UpToDate' && !below.includes('degraded'))
    ? 'available'
    : 'degraded';
}

/** The servers whose replicas each have writes that the other lacks. */
function divergedPairs({ replicas }: ResourceFacts): readonly (readonly [ElementId, ElementId])[] {
  const lacks = (a: ElementId, b: ElementId): boolean =>
    replicas[b]?.generations.some((generation) => !replicas[a]?.generations.includes(generation)) === true;
  return pairsOf(Object.keys(replicas)).filter(([a, b]) => lacks(a, b) && lacks(b, a));
}

function describeDivision({ index, simulation }: ViewContext): readonly string[] {
  return index.all(Resource).flatMap(({ id, name }) => {
    const facts = resourceFacts(simulation, id);
    return [
      ...new Map(
        (facts ? factsOfVolumes(facts) : []).flatMap(divergedPairs).map((pair) => [pair.join(), pair]),
      ).values(),
    ].flatMap((pair) =>
      [pair, pair.toReversed()].map(
        ([kept = '', lost = '']) =>
          `If ${formatName(index, kept)} keeps ${name}, everything written on ${formatName(index, lost)} since the disconnection is lost.`,
      ),
    );
  });
}

function capacityOf(volume: Volume, { index, sizeOf }: PathContext, { resyncPercent }: Assumptions): CapacityFigures {
  const sizes = [...diskfulReplicas(volume.resourceId, index), ...remoteCopiesOf(volume.resourceId, index)]
    .flatMap(({ disks }) => disks.filter(({ volumeId }) => volumeId === volume.id))
    .map(({ backingId }) => sizeOf(backingId));
  const usable = deviceSize(volume.id, index);
  const resource = index.find(Resource, volume.resourceId);
  if (!resource || usable === undefined || sizes.includes(undefined)) {
    const unknown = fail('The size of a backing disk is not known.');
    return { rawBytes: unknown, usableBytes: unknown, resyncSeconds: unknown };
  }
  const link = slowestLink(resource, index);
  const rate = link && Math.min((link.rate * resyncPercent) / 100, resyncLimit(resource)) * 1_024;
  return {
    rawBytes: succeed(sizes.reduce((sum: number, size = 0) => sum + size, 0)),
    usableBytes: succeed(usable),
    resyncSeconds: rate ? succeed(usable / rate) : fail('The speed of the replication network is not specified.'),
  };
}

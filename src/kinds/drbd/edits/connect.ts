import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, asFallback, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { siteOf, assignAddress, Disk, Mount, Network, Server } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { replicaOn } from '../model/replicaOn.ts';
import { volumeOf } from './drop.ts';
import { linkMount, mountVolume } from './mountVolume.ts';
import { addDiskTo, extendToServer, replicate, replicateToServer } from './replicate.ts';
import { backReplica, missingVolumeOf } from './repair.ts';
import { replicasOf, resourceOn } from './resources.ts';
import { copyClusterTo } from './addRemoteCopy.ts';

/** The edit for connecting two elements in the editor, in either direction. */
export function connectPair(from: ElementBase, to: ElementBase, context: EditContext): Verdict | undefined {
  if (isA(Disk, from) && isA(Disk, to)) return linkDisks(from, to, context);
  return connectOneWay(from, to, context) ?? connectOneWay(to, from, context);
}

/** Outside a cluster, another technology that can use the two disks takes precedence over a new resource. */
function linkDisks(from: Disk, to: Disk, { index, managers, link }: EditContext): Verdict {
  const [ours, theirs] = [volumeOf(from, index), volumeOf(to, index)];
  // At another site, the disk of a second resource can only be a standby.
  if (
    ours &&
    theirs &&
    ours.resource !== theirs.resource &&
    siteOf(from.serverId, index) !== siteOf(to.serverId, index)
  ) {
    const standby = link(ours.volume.id, theirs.volume.id);
    if (standby.ok) return standby;
  }
  const verdict = replicate(from, to, index);
  const isLikely = [from, to].some(({ id, serverId }) => resourceOn(index, id) ?? managerOn(serverId, managers));
  return isLikely ? verdict : asFallback(verdict);
}

function connectOneWay(from: ElementBase, to: ElementBase, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (isA(Disk, from) && isA(Server, to) && !resourceOn(index, from.id) && from.serverId !== to.id)
    return asFallback(replicateToServer(from, to, index));
  if (from.type === 'cluster' && isA(Server, to)) return copyClusterTo(from, to, index);
  if (isA(Replica, from) && context.isStorage(to) && !isA(Disk, to)) return linkBacking(from, to, context);
  const resource = isA(Volume, from) ? index.find(Resource, from.resourceId) : undefined;
  if (!isA(Volume, from) || !resource) return undefined;
  if (isA(Mount, to)) return linkMount(to, from, resource, index);
  if (isA(Disk, to)) return addDiskTo(from, to, index);
  if (isA(Network, to)) return linkNetwork(resource, to, index);
  if (!isA(Server, to)) return undefined;
  const own = replicaOn(to.id, resource.id, index);
  if (!own || missingVolumeOf(own, index)) return extendToServer(from, to, index);
  return mountVolume(from, resource, index, to.id);
}

/** Gives a replica that has lost its backing device other block storage, such as a LUN. */
function linkBacking(replica: Replica, storage: ElementBase, { index, paths }: EditContext): Verdict | undefined {
  const volume = missingVolumeOf(replica, index);
  if (!volume || storage.id === volume.id || !paths.reaches(storage.id).includes(replica.serverId)) return undefined;
  return allow(
    `Use ${storage.name} for ${replica.name}`,
    buildEdit(index.catalog, (builder) => backReplica(builder, replica, volume.id, storage.id)),
  );
}

function linkNetwork(resource: Resource, network: Network, index: DesignIndex): Verdict {
  if (resource.networkIds.includes(network.id))
    return refuse(`${resource.resourceName} already replicates over ${network.name}.`);
  return allow(
    `Replicate ${resource.resourceName} over ${network.name}${resource.generation === '8.4' && resource.networkIds.length > 0 ? ', using DRBD 9' : ''}`,
    buildEdit(index.catalog, (builder) => {
      for (const { serverId } of replicasOf(index, resource.id)) assignAddress(builder, serverId, network.id);
      builder.patch(resource, { networkIds: [...resource.networkIds, network.id] });
    }),
  );
}

/** A backing disk stands for its volume, and a resource or replica for all volumes. */
export function represents(element: ElementBase, index: DesignIndex): readonly ElementBase[] {
  if (isA(Resource, element)) return index.by(Volume, 'resourceId', element.id);
  if (isA(Replica, element)) return index.by(Volume, 'resourceId', element.resourceId);
  const found = isA(Disk, element) ? volumeOf(element, index) : undefined;
  return found ? [found.volume] : [];
}

const ADVICE = 'Link it to a server or data disk for another replica, or to a mount or service that uses it.';

export const linkAdvice: Readonly<Record<string, string>> = {
  'drbd-resource': ADVICE,
  'drbd-volume': ADVICE,
  'drbd-replica': ADVICE,
  'drbd-remote-copy': 'Link the disks of its resource instead.',
};

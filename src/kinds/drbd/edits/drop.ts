import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import {
  Disk,
  fittingDisk,
  freeDataDisks,
  nameWithServer,
  Server,
  Service,
  Site,
  Tier,
  findOrAddMatchingDisk,
  serversAt,
} from '#kinds/common/index.ts';
import { addingMissing, afterAdding } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { RemoteCopy, Replica, Resource, Volume } from '../model/elements.ts';
import { addVolumeTo } from './addVolumeTo.ts';
import { mountVolume } from './mountVolume.ts';
import { replicateToServer, whyNotSource } from './replicate.ts';
import { addResource, resourceOn } from './resources.ts';

/** Decides what dropping a new palette item on `target` does: the resulting edit, or the reason why it is refused. */
export function dropNew(item: string, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (item === 'mount') return target && mountDropped(target, index);
  const resource = resourceOfLine(target, index);
  if (resource && item === 'disk-data') return addVolumeTo(resource, index);
  if (item !== 'drbd-resource') return undefined;
  if (isA(Disk, target)) return replicateSomewhere(target, context);
  if (isA(Server, target)) {
    const [free] = freeDataDisks(index, target.id);
    if (free) return replicateSomewhere(free, context);
    const label = `Add a data disk to ${target.name} and replicate it`;
    return afterAdding(context, { label, item: 'disk-data', into: target }, (later, id) =>
      later.drop({ new: item }, id),
    );
  }
  const isCluster = context.managers.some(({ elementId }) => elementId === target?.id);
  return !target || isCluster || isA(Site, target) || (isA(Tier, target) && serversAt(target, context).length > 0)
    ? pairIn(target, context)
    : undefined;
}

/** The resource that a replication line stands for. */
function resourceOfLine(target: ElementBase | undefined, index: DesignIndex): Resource | undefined {
  return index.find(Resource, isA(RemoteCopy, target) ? target.resourceId : target?.id);
}

function mountDropped(target: ElementBase, index: DesignIndex): Verdict | undefined {
  const found = volumeOf(target, index);
  return found && mountVolume(found.volume, found.resource, index);
}

/** The DRBD volume for an element: a resource's first volume, or the volume that a disk or replica stores. */
export function volumeOf(element: ElementBase, index: DesignIndex): { volume: Volume; resource: Resource } | undefined {
  const resource = isA(Resource, element)
    ? element
    : isA(Volume, element) || isA(Replica, element)
      ? index.find(Resource, element.resourceId)
      : isA(Disk, element)
        ? resourceOn(index, element.id)
        : undefined;
  const volumes = resource ? index.by(Volume, 'resourceId', resource.id) : [];
  const volume = isA(Volume, element)
    ? element
    : (volumes.find((each) => isStoredOn(each, element, index)) ?? volumes[0]);
  return resource && volume ? { volume, resource } : undefined;
}

function isStoredOn(volume: Volume, disk: ElementBase, index: DesignIndex): boolean {
  return index
    .by(Replica, 'resourceId', volume.resourceId)
    .some((replica) => replica.disks.some((share) => share.volumeId === volume.id && share.backingId === disk.id));
}

/** The partner is a node of the same cluster, or like the disk's server in none. */
function replicateSomewhere(disk: Disk, context: EditContext): Verdict {
  const { index, managers } = context;
  const known = resourceOn(index, disk.id);
  const why = known
    ? `${nameWithServer(index, disk)} is already replicated by ${known.name}.`
    : whyNotSource(disk, index);
  if (why !== undefined) return refuse(why);
  const manager = managerOn(disk.serverId, managers);
  const others = index.all(Server).filter(({ id }) => id !== disk.serverId && managerOn(id, managers) === manager);
  const ready = others.find((server) => fittingDisk(index, disk, server.id)) ?? others[0];
  if (ready) return replicateToServer(disk, ready, index);
  const label = `Replicate ${nameWithServer(index, disk)} to a new server`;
  return afterAdding(context, { label, item: 'server', into: index.get(manager?.elementId) }, (later) =>
    replicateSomewhere(disk, later),
  );
}

/** Replicates between two servers of a container or of the design, and adds the servers and disks that are missing. */
function pairIn(into: ElementBase | undefined, context: EditContext): Verdict {
  const { index, managers } = context;
  const isPlace = !into || isA(Site, into);
  const servers = isPlace
    ? index.all(Server).filter(({ id }) => !into || ancestorsOf(index, id).includes(into))
    : serversAt(into, context);
  const partnerOf = (disk: Disk): Disk | undefined =>
    servers.flatMap(({ id }) => (id === disk.serverId ? [] : (fittingDisk(index, disk, id) ?? [])))[0];
  const from = servers.flatMap(({ id }) => freeDataDisks(index, id)).find(partnerOf);
  const to = from && partnerOf(from);
  if (from && to) {
    const label = `Replicate ${nameWithServer(index, from)} to ${nameWithServer(index, to)}`;
    return allow(
      label,
      buildEdit(index.catalog, (builder) => addResource(builder, [from, to])),
    );
  }
  // A drop beside servers does not mean those that have other work.
  const isIdle = ({ id }: Server): boolean =>
    !managerOn(id, managers) && context.containerOf(id) === into?.id && index.by(Service, 'serverId', id).length === 0;
  const pair = (isPlace ? servers.filter(isIdle) : servers).slice(0, 2);
  const [first, second] = pair;
  if (!first || !second) {
    const label = `Replicate a data disk between ${first ? `${first.name} and a new server` : 'two new servers'}`;
    return afterAdding(context, { label, item: 'server', into }, (later) => pairIn(into, later));
  }
  return addingMissing(
    `Add data disks and replicate ${first.name} to ${second.name}`,
    buildEdit(index.catalog, (builder) => {
      const model = pair.flatMap(({ id }) => freeDataDisks(index, id))[0];
      addResource(
        builder,
        pair.map(({ id }) => findOrAddMatchingDisk(builder, model, id)),
      );
    }),
  );
}

/** The edit for dropping an existing element. A disk that is dropped on another server's disk is linked to it, and one on a replication line becomes a volume. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  if (isA(Disk, moved) && isA(Disk, target) && moved.serverId !== target.serverId)
    return context.link(moved.id, target.id);
  const resource = resourceOfLine(target, index);
  if (isA(Disk, moved) && resource) return addVolumeTo(resource, index, moved);
  if ((isA(Resource, moved) || isA(Volume, moved)) && isA(Server, target)) {
    const found = volumeOf(moved, index);
    return found && mountVolume(found.volume, found.resource, index, target.id);
  }
  return undefined;
}

import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { Disk, fittingDisk, freeDataDisks, nameWithServer, Server } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { mountVolume } from './mountVolume.ts';
import { replicateToServer, whyNotSource } from './replicate.ts';
import { addResource, resourceOn } from './resources.ts';

/** Decides what dropping a new palette item on `target` does: the resulting edit, or the reason why it is refused. */
export function dropNew(item: string, target: ElementBase | undefined, { index }: EditContext): Verdict | undefined {
  if (item === 'mount') return target && mountDropped(target, index);
  if (item !== 'drbd-resource') return undefined;
  if (isA(Disk, target)) return replicateSomewhere(target, index);
  if (isA(Server, target)) {
    const [free] = freeDataDisks(index, target.id);
    return free ? replicateSomewhere(free, index) : refuse(`${target.name} has no free data disk. Add one first.`);
  }
  return pairAmong(serversIn(target, index), target?.name ?? 'the design', index);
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

/** The servers that are shown inside a container, whatever it is; all servers for the background. */
function serversIn(target: ElementBase | undefined, index: DesignIndex): readonly Server[] {
  if (!target) return index.all(Server);
  const ids = new Set(
    index
      .referrers(target.id)
      .flatMap(({ element }) => ('serverId' in element ? String(element.serverId) : element.id)),
  );
  return index.all(Server).filter((server) => ids.has(server.id));
}

function replicateSomewhere(disk: Disk, index: DesignIndex): Verdict {
  const why = whyNotSource(disk, index);
  if (why !== undefined) return refuse(why);
  const others = index.all(Server).filter((server) => server.id !== disk.serverId);
  const ready = others.find((server) => fittingDisk(index, disk, server.id)) ?? others[0];
  if (!ready) return refuse(`Replicating ${nameWithServer(index, disk)} requires a second server. Add one first.`);
  return replicateToServer(disk, ready, index);
}

function pairAmong(servers: readonly Server[], place: string, index: DesignIndex): Verdict {
  const partnerOf = (disk: Disk): Disk | undefined =>
    servers.flatMap(({ id }) => (id === disk.serverId ? [] : (fittingDisk(index, disk, id) ?? [])))[0];
  const from = servers.flatMap(({ id }) => freeDataDisks(index, id)).find(partnerOf);
  const to = from && partnerOf(from);
  if (!from || !to)
    return refuse(
      `DRBD requires two servers that each have a free data disk, and ${place} has fewer than two. Add data disks first.`,
    );
  return allow(
    `Replicate ${nameWithServer(index, from)} to ${nameWithServer(index, to)}`,
    buildEdit(index.catalog, (builder) => {
      addResource(builder, [from, to]);
    }),
  );
}

/** The edit for dropping an existing element. A disk that is dropped on another server's disk is linked to it. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  if (isA(Disk, moved) && isA(Disk, target) && moved.serverId !== target.serverId)
    return context.link(moved.id, target.id);
  if ((isA(Resource, moved) || isA(Volume, moved)) && isA(Server, target)) {
    const found = volumeOf(moved, index);
    return found && mountVolume(found.volume, found.resource, index, target.id);
  }
  return undefined;
}

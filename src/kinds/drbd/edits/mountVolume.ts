import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import {
  addMount,
  Filesystem,
  ensureFilesystem,
  isClusterFilesystem,
  mountsOf,
  Server,
  storageUsersOf,
  type Mount,
  whyNotMountable,
} from '#kinds/common/index.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Volume, type Resource } from '../model/elements.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';
import { replicaOn } from '../model/replicaOn.ts';
import { swapPrimary } from './roles.ts';

/**
 * Mounts a volume. A single-primary volume is mounted on the primary and can fail over to the other replicas. A dual-primary volume gets a cluster
 * filesystem on all replicas. `wantedId` requests a specific server.
 */
export function mountVolume(volume: Volume, resource: Resource, index: DesignIndex, wantedId?: ElementId): Verdict {
  const why = whyNotMountable(index, volume);
  if (why !== undefined) return refuse(why);
  const homes = candidateServersOf(volume, resource, index);
  const wanted = wantedId === undefined ? undefined : index.find(Server, wantedId);
  if (wanted && !diskfulReplicas(resource.id, index).some((replica) => replica.serverId === wanted.id)) {
    return refuseWithoutCopy(wanted.id, resource, index);
  }
  const mounts = mountsOf(index, volume.id);
  if (wanted) {
    const there = mounts.find((mount) => mount.serverId === wanted.id || mount.standbyIds.includes(wanted.id));
    if (there) return refuse(`${there.name} on ${wanted.name} already mounts ${resource.resourceName}.`);
    const primary = homes.find((id) => id === wanted.id);
    if (primary === undefined) {
      const promoted = promoteUnused(resource, wanted, index, (builder) =>
        mountOn(builder, {
          volume,
          resource,
          serverIds: [wanted.id],
          standbyIds: standbysOf(volume, resource, index, wanted.id),
          twin: undefined,
        }),
      );
      return (
        promoted ??
        refuse(
          `${wanted.name} is secondary for ${resource.resourceName} and cannot open it. Mount it on the primary, from where it can fail over.`,
        )
      );
    }
  }
  const serverIds = (wanted ? [wanted.id] : homes).filter((id) => !mounts.some((mount) => mount.serverId === id));
  const first = serverIds[0];
  if (first === undefined) return refuse(`${resource.resourceName} is already mounted on every primary.`);
  if (mounts.length > 0 && !isShared(volume, index))
    return refuse(`${resource.resourceName} is already mounted. Only a cluster filesystem can be mounted twice.`);
  const standbys = standbysOf(volume, resource, index, first);
  return allow(
    describe(index, resource, serverIds, standbys),
    buildEdit(index.catalog, (builder) => {
      mountOn(builder, { volume, resource, serverIds, standbyIds: standbys, twin: mounts[0] });
    }),
  );
}

/** Nothing depends on the roles of a resource that is not in use, so a secondary that is to mount it becomes the primary. */
function promoteUnused(
  resource: Resource,
  server: Server,
  index: DesignIndex,
  mount: (builder: EditBuilder) => void,
): Verdict | undefined {
  const replica = replicaOn(server.id, resource.id, index);
  const isUsed = index.by(Volume, 'resourceId', resource.id).some(({ id }) => storageUsersOf(index, id).length > 0);
  if (!replica || isUsed || resource.mode !== 'single-primary') return undefined;
  return allow(
    `Make ${server.name} the primary for ${resource.resourceName} and mount it there`,
    buildEdit(index.catalog, (builder) => {
      swapPrimary(builder, replica, resource);
      mount(builder);
    }),
  );
}

function isShared(volume: Volume, index: DesignIndex): boolean {
  const [filesystem] = index.by(Filesystem, 'backingId', volume.id);
  return filesystem !== undefined && isClusterFilesystem(filesystem);
}

/** The servers that mount the volume in normal operation. */
function candidateServersOf(volume: Volume, resource: Resource, index: DesignIndex): ElementId[] {
  const primaries = diskfulReplicas(resource.id, index).filter((replica) => replica.role === 'primary');
  const [filesystem] = index.by(Filesystem, 'backingId', volume.id);
  const several = resource.mode === 'dual-primary' && (!filesystem || isClusterFilesystem(filesystem));
  return (several ? primaries : primaries.slice(0, 1)).map((replica) => replica.serverId);
}

function standbysOf(volume: Volume, resource: Resource, index: DesignIndex, homeId: ElementId): ElementId[] {
  if (
    resource.mode === 'dual-primary' &&
    (isShared(volume, index) || index.by(Filesystem, 'backingId', volume.id).length === 0)
  )
    return [];
  return diskfulReplicas(resource.id, index)
    .map((replica) => replica.serverId)
    .filter((id) => id !== homeId);
}

function describe(
  index: DesignIndex,
  resource: Resource,
  homeIds: readonly ElementId[],
  standbyIds: readonly ElementId[],
): string {
  const names = (ids: readonly ElementId[]): string =>
    ids.map((id) => index.find(Server, id)?.name ?? id).join(' and ');
  const moving = standbyIds.length > 0 ? ` with failover to ${names(standbyIds)}` : '';
  return `Mount ${resource.resourceName} on ${names(homeIds)}${moving}`;
}

interface MountPlan {
  readonly volume: Volume;
  readonly resource: Resource;
  readonly serverIds: readonly ElementId[];
  readonly standbyIds: readonly ElementId[];
  /** A mount of the same filesystem on another server. Both mounts use the same path. */
  readonly twin: Mount | undefined;
}

function mountOn(builder: EditBuilder, { volume, resource, serverIds, standbyIds, twin }: MountPlan): void {
  const filesystem = ensureFilesystem(builder, volume.id, resource.mode === 'dual-primary' ? 'gfs2' : 'xfs');
  const stem = volume.number === 0 ? resource.resourceName : `${resource.resourceName}-${volume.number}`;
  let path = twin?.path;
  for (const serverId of serverIds) {
    const mount = addMount(builder, { sourceId: filesystem.id, serverId, standbyIds, stem });
    if (path !== undefined && mount.path !== path) builder.patch(mount, { path, name: path });
    path ??= mount.path;
  }
}

/** Makes the volume the source of an existing mount. */
export function linkMount(mount: Mount, volume: Volume, resource: Resource, index: DesignIndex): Verdict {
  const why = whyNotMountable(index, volume);
  if (why !== undefined) return refuse(why);
  const replicas = diskfulReplicas(resource.id, index);
  const server = index.find(Server, mount.serverId)?.name ?? 'The server';
  if (mountsOf(index, volume.id).some((other) => other.id === mount.id)) {
    return refuse(`${mount.name} already mounts ${resource.resourceName}.`);
  }
  const own = replicas.find((replica) => replica.serverId === mount.serverId);
  if (!own) return refuseWithoutCopy(mount.serverId, resource, index);
  const [other] = mountsOf(index, volume.id);
  if (other && !isShared(volume, index))
    return refuse(`${resource.resourceName} is already mounted at ${other.path}. Use other storage for ${mount.name}.`);
  const link = (builder: EditBuilder): void => {
    const standbyIds = standbysOf(volume, resource, builder.index, mount.serverId);
    const filesystem = ensureFilesystem(builder, volume.id, resource.mode === 'dual-primary' ? 'gfs2' : 'xfs');
    builder.patch(mount, { sourceId: filesystem.id, standbyIds });
  };
  if (own.role === 'primary')
    return allow(`Mount ${resource.resourceName} at ${mount.path} on ${server}`, buildEdit(index.catalog, link));
  const host = index.find(Server, mount.serverId);
  return (
    (host && promoteUnused(resource, host, index, link)) ??
    refuse(`${server} is secondary for ${resource.resourceName} and cannot open it. Make it the primary first.`)
  );
}

/** Refuses a mount on a server that has no replica with a disk. */
function refuseWithoutCopy(serverId: ElementId, { id, resourceName }: Resource, index: DesignIndex): Verdict {
  const server = formatName(index, serverId);
  if (replicaOn(serverId, id, index))
    return refuse(
      `${server} is the tiebreaker of ${resourceName}, and has no data. To store it there, delete the tiebreaker first.`,
    );
  if (remoteCopiesOf(id, index).some((copy) => copy.serverId === serverId))
    return refuse(`${server} has the remote copy of ${resourceName}, which is mounted only after a takeover.`);
  return refuse(`${server} has no replica of ${resourceName}. Link one of the replicated disks to ${server} first.`);
}

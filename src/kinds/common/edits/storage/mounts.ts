import { firstUnclaimed } from '#core/claims/allocate.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { Filesystem, Mount, Service, type Server } from '../../model/elements/index.ts';
import { mountsOn } from '../../model/storage/mountsOf.ts';
import { PATHS } from '../../model/namespaces.ts';

export interface NewMount {
  readonly sourceId?: ElementId;
  readonly serverId: ElementId;
  readonly standbyIds?: readonly ElementId[];
  /** The last segment of the path: "kolab" gives /srv/kolab, or /srv/kolab-2 if that is in use on the server. */
  readonly stem: string;
  readonly name?: string;
}

/** Adds a mount at a path that is free on the server and on its standby servers. */
export function addMount(builder: EditBuilder, { sourceId, serverId, standbyIds = [], stem, name }: NewMount): Mount {
  const path = freePath(builder.index, [serverId, ...standbyIds], stem);
  return builder.add(Mount, name ?? path, {
    serverId,
    standbyIds: [...standbyIds],
    path,
    options: [],
    ...(sourceId === undefined ? {} : { sourceId }),
  });
}

function freePath(index: DesignIndex, serverIds: readonly ElementId[], stem: string): string {
  const clean =
    stem
      .toLowerCase()
      .replaceAll(/[^a-z0-9]+/g, '-')
      .replaceAll(/^-|-$/g, '') || 'volume';
  return firstUnclaimed(index, { namespace: PATHS, scopes: serverIds }, (at) =>
    at === 0 ? `/srv/${clean}` : `/srv/${clean}-${at + 1}`,
  );
}

/** Returns the filesystem on a block device, or adds a filesystem of the given type. */
export function ensureFilesystem(builder: EditBuilder, backingId: ElementId, fsType: Filesystem['fsType']): Filesystem {
  const [known] = builder.index.by(Filesystem, 'backingId', backingId);
  return known ?? builder.add(Filesystem, fsType.toUpperCase(), { backingId, fsType });
}

/** The services that prefer `serverId` and have their data in this mount, but not in a nested mount. */
export function servicesOf(index: DesignIndex, mount: Mount, serverId = mount.serverId): readonly Service[] {
  return index
    .by(Service, 'serverId', serverId)
    .filter((service) => dataMountOf(service, serverId, index)?.id === mount.id);
}

/** Makes `serverId` the preferred server of a failover mount and its services. The previous one becomes a standby. */
export function setPreferredServer(builder: EditBuilder, mount: Mount, serverId: ElementId): void {
  if (mount.serverId === serverId || !mount.standbyIds.includes(serverId)) return;
  const services = servicesOf(builder.index, mount);
  const swap = (standbyIds: readonly ElementId[], home: ElementId): ElementId[] =>
    standbyIds.map((id) => (id === serverId ? home : id));
  builder.patch(mount, { serverId, standbyIds: swap(mount.standbyIds, mount.serverId) });
  for (const service of services) {
    if (!service.standbyIds.includes(serverId)) continue;
    builder.patch(service, { serverId, standbyIds: swap(service.standbyIds, service.serverId) });
  }
}

/** Adds a standby server to a failover mount and to the services whose data it holds. */
export function addMountStandby(builder: EditBuilder, mount: Mount, serverId: ElementId): void {
  if (mount.serverId === serverId || mount.standbyIds.includes(serverId)) return;
  const services = servicesOf(builder.index, mount);
  builder.patch(mount, { standbyIds: [...mount.standbyIds, serverId] });
  for (const service of services) {
    if (!service.standbyIds.includes(serverId))
      builder.patch(service, { standbyIds: [...service.standbyIds, serverId] });
  }
}

/** Removes standby servers from a failover mount and from the services whose data it holds. */
export function removeMountStandby(builder: EditBuilder, mount: Mount, serverIds: readonly ElementId[]): void {
  const without = (standbyIds: readonly ElementId[]): ElementId[] => standbyIds.filter((id) => !serverIds.includes(id));
  const followers = candidateServersOf(mount).flatMap((home) => servicesOf(builder.index, mount, home));
  builder.patch(mount, { standbyIds: without(mount.standbyIds) });
  for (const service of followers) builder.patch(service, { standbyIds: without(service.standbyIds) });
}

/** Mounts shareable storage on another server, at the path that the other servers use. */
export function addSharedMount(
  builder: EditBuilder,
  sourceId: ElementId,
  { serverId, stem }: { serverId: ElementId; stem: string },
): Mount {
  const twin = builder.index.by(Mount, 'sourceId', sourceId)[0];
  const mount = addMount(builder, { sourceId, serverId, stem });
  const isFree = twin && !mountsOn(builder.index, serverId).some((other) => other.path === twin.path);
  if (isFree) builder.patch(mount, { path: twin.path, name: twin.name });
  return mount;
}

/** Refuses to put a mount on a server that has another one at the same path. Otherwise undefined. */
export function refuseTakenPath(mount: Mount, server: Server, index: DesignIndex): Verdict | undefined {
  const other = mountsOn(index, server.id).find(({ id, path }) => id !== mount.id && path === mount.path);
  if (!other) return undefined;
  return refuse(
    other.sourceId !== undefined && other.sourceId === mount.sourceId
      ? `${server.name} already mounts the same storage at ${mount.path}.`
      : `${server.name} already has a mount at ${mount.path}. Change one of the paths first.`,
  );
}

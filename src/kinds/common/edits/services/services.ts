import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { unusedName } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { ResourceManager } from '#core/resources/managedResource.ts';
import type { ManagerInfo } from '#kinds/contract/kind.ts';
import { candidateServersOf, isBelow } from '../../model/storage/dataMount.ts';
import { Mount, Service } from '../../model/elements/index.ts';
import type { Server } from '../../model/elements/server.ts';
import { presetOf, type Role } from '../../model/presets/servicePresets.ts';
import { possibleStandbysOf, standbysIn } from '../servers/failoverServers.ts';
import { addServerAmong } from '../servers/servers.ts';

export function newServiceName(role: Role, index: DesignIndex): string {
  return unusedName(index.all(Service), presetOf({ role }).name);
}

interface NewService {
  readonly serverId: ElementId;
  readonly mount?: Mount | undefined;
  readonly managers: readonly ResourceManager[];
}

/**
 * Adds a service to a server. Its data, if any, goes into the given mount or else the server's first mount. It fails over to every server that
 * could take it over.
 */
export function addService(builder: EditBuilder, role: Role, { serverId, mount, managers }: NewService): void {
  const { inMount, local } = presetOf({ role }).dataPath;
  const below = mount ?? (local === '' ? undefined : mountForService(builder.index, serverId));
  const dataPath = below ? freeDataPath(builder.index, below, inMount) : local;
  const name = newServiceName(role, builder.index);
  addStandbys(builder, builder.add(Service, name, { serverId, standbyIds: [], role, dataPath }).id, managers);
}

/** Puts the data of a service into a mount. The service then runs on the mount's server and fails over with it. */
export function putIntoMount(
  builder: EditBuilder,
  service: Service,
  mount: Mount,
  managers: readonly ResourceManager[],
): void {
  const dataPath = freeDataPath(builder.index, mount, presetOf(service).dataPath.inMount, service.id);
  builder.patch(service, { serverId: mount.serverId, dataPath });
  addStandbys(builder, service.id, managers);
}

function addStandbys(builder: EditBuilder, serviceId: ElementId, managers: readonly ResourceManager[]): void {
  const { index } = builder;
  const service = index.find(Service, serviceId);
  if (service) builder.patch(service, { standbyIds: [...possibleStandbysOf(service, { index, managers })] });
}

/** The first mount on the service's server that is also available on all its standby servers. */
export function mountOnAllStandbys(service: Service, state: ManagerInfo): Mount | undefined {
  return mountsForServices(state.index, service.serverId).find((mount) => {
    const homes = [mount.serverId, ...standbysIn(mount, state)];
    return isPlainPath(mount.path) && candidateServersOf(service).every((id) => homes.includes(id));
  });
}

/** The first mount that has a source and prefers the given server. */
export function mountForService(index: DesignIndex, serverId: ElementId): Mount | undefined {
  return mountsForServices(index, serverId)[0];
}

function mountsForServices(index: DesignIndex, serverId: ElementId): readonly Mount[] {
  return index.by(Mount, 'serverId', serverId).filter((mount) => mount.sourceId !== undefined && mount.path !== '/');
}

/** A directory in the mount that no other service uses. */
export function freeDataPath(index: DesignIndex, mount: Mount, directory: string, exceptId?: ElementId): string {
  const taken = index
    .all(Service)
    .filter((service) => service.id !== exceptId && isBelow(service.dataPath, mount.path))
    .map((service) => service.dataPath);
  const root = mount.path.replace(/\/+$/, '');
  for (let at = 1; ; at += 1) {
    const path = `${root}/${directory}${at === 1 ? '' : at}`;
    if (!taken.includes(path)) return path;
  }
}

/** Adds a service on a new server that is named after it, and returns the server. */
export function addServerWith(builder: EditBuilder, role: Role, siteId?: ElementId): Server {
  const peerIds = builder.index
    .all(Service)
    .flatMap((one) => (one.role === role && role !== 'custom' ? one.serverId : []));
  const server = addServerAmong(builder, peerIds, role === 'custom' ? 'app' : role);
  builder.patch(server, { siteId });
  addService(builder, role, { serverId: server.id, managers: [] });
  return server;
}

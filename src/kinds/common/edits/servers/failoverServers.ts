import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ResourceManager } from '#core/resources/managedResource.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { ManagerInfo } from '#kinds/contract/kind.ts';
import { candidateServersOf, dataMountOf, isClusterMount } from '../../model/storage/dataMount.ts';
import { Filesystem, Mount, type Service } from '../../model/elements/index.ts';
import { findConflictingService } from '../../model/findConflictingService.ts';
import { isStateless } from '../../model/presets/workload.ts';

/** True for the mount of a local filesystem, which only one server can mount at a time. */
export function isExclusiveMount(mount: Mount, index: DesignIndex): boolean {
  return index.find(Filesystem, mount.sourceId) !== undefined && !isClusterMount(mount, index);
}

/** The other nodes of a server's cluster. Empty outside a cluster. */
export function clusterPeersOf(serverId: ElementId, managers: readonly ResourceManager[]): readonly ElementId[] {
  return managerOn(serverId, managers)?.serverIds.filter((id) => id !== serverId) ?? [];
}

/** The servers that can take over a service in this mount: the mount's standbys, and the cluster nodes that mount the same storage. */
export function standbysIn(mount: Mount, { index, managers }: ManagerInfo): readonly ElementId[] {
  const peerIds = clusterPeersOf(mount.serverId, managers);
  const twinIds = (mount.sourceId === undefined ? [] : index.by(Mount, 'sourceId', mount.sourceId))
    .filter((twin) => twin.path === mount.path && peerIds.includes(twin.serverId))
    .map((twin) => twin.serverId);
  return [...new Set([...mount.standbyIds, ...twinIds])].filter((id) => id !== mount.serverId);
}

/** The servers that could take over a service: they can reach its data, if it has any, and run no conflicting service. */
export function possibleStandbysOf(service: Service, state: ManagerInfo): readonly ElementId[] {
  const { index, managers } = state;
  const mount = dataMountOf(service, service.serverId, index);
  const hasNoData = isStateless(service) && (service.rawVolumes ?? []).length === 0;
  const reaching = mount
    ? [mount.serverId, ...standbysIn(mount, state)]
    : hasNoData
      ? clusterPeersOf(service.serverId, managers)
      : [];
  return reaching.filter(
    (id) =>
      id !== service.serverId &&
      (candidateServersOf(service).includes(id) || !findConflictingService(service, id, index)),
  );
}

import type { ElementId } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { mountUnitName } from '#formats/systemd.ts';
import { FloatingAddress, GROUP_RANK, isMountedAtBoot, mountsOn, Service } from '#kinds/common/index.ts';
import type { Unit } from '../../model/units.ts';
import type { ClusterPlan } from './planCluster.ts';

/**
 * The primitives that a retry may move, because no client is served by them alone: fence devices, the members of a group
 * before it has both a service and its address, and the replicated storage below a group. What runs on top of them is not listed.
 */
export function movableIds({ units, fences, ids }: ClusterPlan, { index }: PathContext): readonly string[] {
  const isAddress = ({ elementIds }: ManagedResource): boolean =>
    index.find(FloatingAddress, elementIds[0]) !== undefined;
  const isWorkload = (resource: ManagedResource): boolean =>
    !resource.isAuxiliary && (index.find(Service, resource.elementIds[0]) !== undefined || isExport(resource));
  const movable = ({ id, type, resources }: Unit): readonly ManagedResource[] => {
    if (type === 'promotable')
      return units.some(({ needs }) => needs.some(({ unitId }) => unitId === id)) ? resources : [];
    if (type !== 'group') return [];
    // Without a service, the group exists for its mounts.
    const workload = resources.findIndex(isWorkload);
    return workload === -1 ? [] : resources.slice(0, Math.max(workload, resources.findIndex(isAddress)));
  };
  return [...fences.map(({ id }) => id), ...units.flatMap(movable).flatMap(({ id }) => ids.primitiveOf(id) ?? [])];
}

function isExport({ form }: ManagedResource): boolean {
  return form.type === 'member' && form.rank >= GROUP_RANK.share && form.rank < GROUP_RANK.address;
}

/** The systemd units that become active when remote storage reaches a server: its network mounts and its LUNs. */
export function remoteStorageUnits(serverId: ElementId, paths: PathContext): readonly string[] {
  const { index } = paths;
  const mounts = mountsOn(index, serverId)
    .filter((mount) => isMountedAtBoot(mount, index) && paths.systemPath(mount.sourceId, serverId)?.share)
    .map(({ path }) => mountUnitName(path));
  const devices = index.elements
    .flatMap(({ id }) => paths.systemPath(id, serverId)?.scsi?.device ?? [])
    .map((device) => mountUnitName(device).replace(/\.mount$/, '.device'));
  return [...new Set([...mounts, ...devices])];
}

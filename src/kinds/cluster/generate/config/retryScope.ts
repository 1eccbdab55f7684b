import { isA, type ElementId } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { mountUnitName } from '#formats/systemd.ts';
import {
  FloatingAddress,
  GROUP_RANK,
  isMountedAtBoot,
  Mount,
  mountsOfService,
  rawStorageOf,
  Service,
} from '#kinds/common/index.ts';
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

/** For each primitive that needs remote storage on a server, the systemd units that become active when it arrives there. */
export function remoteStorageUnits(
  { units, fences, ids }: ClusterPlan,
  serverId: ElementId,
  paths: PathContext,
): ReadonlyMap<string, readonly string[]> {
  const users = [
    ...fences.map(({ id, device }) => ({ id, elementIds: device.diskIds ?? [] })),
    ...units
      .flatMap(({ resources }) => resources)
      .map(({ id, elementIds }) => ({ id: ids.primitiveOf(id), elementIds })),
  ];
  return new Map(
    users.flatMap(({ id, elementIds }) => {
      const needed = [...new Set(elementIds.flatMap((elementId) => unitsBelow(elementId, serverId, paths)))];
      return id === undefined || needed.length === 0 ? [] : [[id, needed] as const];
    }),
  );
}

/** The network mounts of /etc/fstab and the LUNs on which a service, a mount or a piece of storage rests on a server. */
function unitsBelow(id: ElementId | undefined, serverId: ElementId, paths: PathContext): readonly string[] {
  const { index } = paths;
  const element = index.get(id);
  const below = (all: readonly (ElementId | undefined)[]): readonly string[] =>
    all.flatMap((one) => unitsBelow(one, serverId, paths));
  if (isA(Service, element))
    return below([...mountsOfService(element, serverId, index).map((mount) => mount.id), ...rawStorageOf(element)]);
  if (isA(Mount, element)) {
    if (!paths.systemPath(element.sourceId, serverId)?.share) return below([element.sourceId]);
    return isMountedAtBoot(element, index) ? [mountUnitName(element.path)] : [];
  }
  const device = paths.systemPath(id, serverId)?.scsi?.device;
  return device === undefined ? below(paths.restsOn(id)) : [mountUnitName(device).replace(/\.mount$/, '.device')];
}

import type { Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { EditState, GroupedState } from '#kinds/contract/kind.ts';
import { Mount, Service } from '../../model/elements/index.ts';
import { rawStorageOf } from '../../model/storage/rawVolumes.ts';
import { isStateless } from '../../model/presets/workload.ts';
import { isExclusiveMount, possibleStandbysOf } from '../servers/failoverServers.ts';
import { addMountStandby, removeMountStandby } from '../storage/mounts.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/**
 * Keeps the standby servers of mounts and services in step with the cluster and the storage. A server that can no longer take over is removed. One
 * that now can is added, unless the user had already left out a possible standby.
 */
export function followFailover(before: GroupedState, after: GroupedState): Edit {
  if (!changesRelations(before, after)) return (design) => design;
  const isAffected = ({ id }: ElementBase): boolean => before.groupOf(id) !== after.groupOf(id);
  return buildEdit(after.index.catalog, (builder) => {
    for (const mount of after.index.all(Mount).filter(isAffected)) {
      const old = before.index.find(Mount, mount.id);
      if (!old || old.sourceId !== mount.sourceId) continue;
      const { gained, lost } = changeOf(old, replicaServers(old, before), replicaServers(mount, after));
      if (lost.length > 0) removeMountStandby(builder, mount, lost);
      for (const id of gained) addMountStandby(builder, builder.index.find(Mount, mount.id) ?? mount, id);
    }
    for (const { id } of configuredServices(after.index).filter(isAffected)) {
      const [old, service] = [before.index.find(Service, id), builder.index.find(Service, id)];
      if (!old || !service || old.dataPath !== service.dataPath) continue;
      const possible = standbysFor(service, { index: builder.index, managers: after.managers, paths: after.paths });
      const { gained, lost } = changeOf(old, standbysFor(old, before), possible);
      const standbyIds = [...new Set([...service.standbyIds, ...gained])].filter((one) => !lost.includes(one));
      if (standbyIds.join() !== service.standbyIds.join()) builder.patch(service, { standbyIds });
    }
  });
}

/** True if the edit adds or deletes an element, or moves a node to another cluster, or gives a mount another source. */
function changesRelations({ index: before }: EditState, { index: after }: EditState): boolean {
  const { added, removed } = changedElements(before.design.elements, after.design.elements);
  const differs = (element: ElementBase, other: ElementBase | undefined): boolean =>
    !other || ['clusterId', 'sourceId'].some((field) => fieldValue(element, field) !== fieldValue(other, field));
  return added.some((one) => differs(one, before.get(one.id))) || removed.some(({ id }) => !after.get(id));
}

/** The other servers with a replica of the mount's storage, in the same cluster as its server or like it in none. */
function replicaServers(mount: Mount, { index, paths, managers }: EditState): readonly ElementId[] {
  const isReplicated = paths.needs(mount.sourceId).some(({ action }) => action === 'promote');
  if (!isReplicated || !isExclusiveMount(mount, index)) return [];
  const manager = managerOn(mount.serverId, managers);
  return paths.reaches(mount.sourceId).filter((id) => id !== mount.serverId && managerOn(id, managers) === manager);
}

/** Like `possibleStandbysOf`, but also for a service on raw volumes, whose standbys must reach each of them. */
function standbysFor(service: Service, state: EditState): readonly ElementId[] {
  const [first, ...others] = rawStorageOf(service).map((id) => state.paths.reaches(id));
  if (!first) return possibleStandbysOf(service, state);
  const manager = managerOn(service.serverId, state.managers);
  const candidates = isStateless(service)
    ? first.filter((id) => id !== service.serverId && managerOn(id, state.managers) === manager)
    : possibleStandbysOf(service, state);
  return candidates.filter((id) => [first, ...others].every((reach) => reach.includes(id)));
}

function changeOf(
  old: Mount | Service,
  was: readonly ElementId[],
  is: readonly ElementId[],
): { readonly gained: readonly ElementId[]; readonly lost: readonly ElementId[] } {
  const usedAll = was.every((id) => old.standbyIds.includes(id));
  return {
    gained: usedAll ? is.filter((id) => !was.includes(id)) : [],
    lost: was.filter((id) => !is.includes(id) && old.standbyIds.includes(id)),
  };
}

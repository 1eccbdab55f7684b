import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { Disk, Filesystem, Mount, Server, Service, Site, Tier, dataMountOf, membersOf } from '#kinds/common/index.ts';
import type { EditState } from '#kinds/contract/kind.ts';

/** The mounted filesystems, exports and volumes that an element means: those of a mount, service, tier or cluster, or those that it is part of. */
export function mountedStorageAt({ index, paths, managers }: EditState, id: ElementId): readonly ElementId[] {
  const element = index.get(id);
  if (!element || isA(Server, element) || isA(Site, element)) return [];
  const nodeIds = managers.find(({ elementId }) => elementId === id)?.serverIds;
  const isLocal = ({ sourceId }: Mount): boolean =>
    index.find(Disk, index.find(Filesystem, sourceId)?.backingId) !== undefined;
  const wholeId = 'resourceId' in element ? element.resourceId : id;
  const restsOn = (storageId: ElementId | undefined): boolean => {
    const storage = index.get(storageId);
    return (
      storage !== undefined &&
      ([storage.id, index.parentOf(storage)?.id].some((one) => one === wholeId) ||
        paths.restsOn(storageId).some(restsOn))
    );
  };
  const mountsAt = (one: ElementBase): readonly (Mount | undefined)[] => {
    if (isA(Mount, one)) return [one];
    if (isA(Service, one)) return [dataMountOf(one, one.serverId, index)];
    if (isA(Tier, one)) return membersOf(one, index).flatMap(mountsAt);
    return index
      .all(Mount)
      .filter((mount) => (nodeIds ? nodeIds.includes(mount.serverId) && !isLocal(mount) : restsOn(mount.sourceId)));
  };
  return [...new Set(mountsAt(element).flatMap((mount) => mount?.sourceId ?? []))];
}

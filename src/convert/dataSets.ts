import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Filesystem, Mount, Service, candidateServersOf, clusterPeersOf, dataMountOf } from '#kinds/common/index.ts';
import type { EditState } from '#kinds/contract/kind.ts';
import type { StorageNeed, StorageType } from '#templates/wizards/storageType.ts';
import { mountedStorageAt } from './mountedStorageAt.ts';

/** One mounted filesystem, with all that uses it. */
export interface DataSet extends StorageNeed {
  readonly source: ElementBase;
  /** The block device under the filesystem, or the network storage itself. */
  readonly storage: ElementBase;
  /** That of the preferred server first. */
  readonly mounts: readonly [Mount, ...Mount[]];
  readonly services: readonly Service[];
  /** The services that keep the data from failing over as a whole. */
  readonly pinned: readonly Service[];
  /** The NFS servers that export the data. */
  readonly exporterIds: readonly ElementId[];
}

function dataSetOf(sourceId: ElementId, { index, paths, managers }: EditState): DataSet | undefined {
  const [source, all] = [index.get(sourceId), index.by(Mount, 'sourceId', sourceId)];
  const services = index.all(Service).filter((one) => dataMountOf(one, one.serverId, index)?.sourceId === sourceId);
  const first = all.find(({ serverId }) => serverId === services[0]?.serverId) ?? all[0];
  if (!source || !first) return undefined;
  const mounts = [first, ...all.filter((one) => one !== first)] as const;
  const users = [...new Set(mounts.flatMap(candidateServersOf))];
  const pinned = services.filter((one) => one.runsOn === 'all' || !candidateServersOf(one).includes(first.serverId));
  return {
    source,
    storage: index.get(index.find(Filesystem, sourceId)?.backingId) ?? source,
    mounts,
    services,
    pinned,
    exporterIds: mounts.flatMap(({ id }) => exportersOf(id, index)),
    serverIds: users.length > 1 ? users : [...users, ...clusterPeersOf(first.serverId, managers)],
    size: nominalSize(sourceId, paths),
    isConcurrent: pinned.length > 0 || mounts.some(({ path }) => path !== first.path),
  };
}

export function exportersOf(mountId: ElementId, index: DesignIndex): ElementId[] {
  return index.referrers(mountId).flatMap(({ element }) => (element.type === 'nfs-server' ? element.id : []));
}

export function isOfType({ storage }: DataSet, { elementType, mode }: StorageType, index: DesignIndex): boolean {
  return (
    storage.type === elementType &&
    (mode === undefined || fieldValue(index.parentOf(storage) ?? storage, 'mode') === mode)
  );
}

export function dataSetsAt(state: EditState, id: ElementId): DataSet[] {
  return mountedStorageAt(state, id).flatMap((one) => dataSetOf(one, state) ?? []);
}

/** The capacity without the deduction for metadata: 500 GiB, not 499.98 GiB. */
function nominalSize(id: ElementId, paths: PathContext): number | undefined {
  const size = paths.sizeOf(id);
  const below = paths.restsOn(id).map((one) => nominalSize(one, paths) ?? 0);
  return size && (below.find((one) => one >= size && one < 1.01 * size) ?? size);
}

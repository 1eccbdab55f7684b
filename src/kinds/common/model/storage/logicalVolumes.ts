import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Filesystem, type Service } from '../elements/index.ts';
import { rawStorageOf, rawUsersOf } from './rawVolumes.ts';
import { volumeGroupOn } from './volumeGroups.ts';

/** A logical volume. Each filesystem and each raw volume in a volume group has its own. */
export interface LogicalVolume {
  readonly name: string;
  /** In bytes. Volumes without a size share the remaining space equally. */
  readonly size: number | undefined;
  /** The filesystem or service that uses it, or the block device if nothing does. */
  readonly ownerId: ElementId;
  /** For a service, the position in its `rawVolumes` list. */
  readonly row?: number;
}

/** The default logical volume name if only one filesystem in the group specifies none. */
const DEFAULT_VOLUME = 'data';

/** The key under which a filesystem stores the default name that its logical volume has on running hosts. */
export const VOLUME_KEY = 'volume';

/** The logical volumes in the volume group on a block device; none if it has no group. */
export function logicalVolumesOn(storageId: ElementId, index: DesignIndex): readonly LogicalVolume[] {
  if (volumeGroupOn(index.get(storageId)) === '') return [];
  const uses = [
    ...index
      .by(Filesystem, 'backingId', storageId)
      .map(({ id, logicalVolume, size }) => ({ ownerId: id, logicalVolume, size })),
    ...rawUsersOf(index, storageId).flatMap(({ id, rawVolumes = [] }) =>
      rawVolumes.flatMap(({ storageId: usedId, logicalVolume, size }, row) =>
        usedId === storageId ? [{ ownerId: id, row, logicalVolume, size }] : [],
      ),
    ),
  ];
  const carriedName = (use: { readonly ownerId: ElementId } | undefined): string | undefined =>
    use && !('row' in use) ? index.get(use.ownerId)?.identifiers?.[VOLUME_KEY] : undefined;
  const [only] = uses;
  // A sole filesystem without a volume name fills the group, whatever size it states.
  if (!only || (uses.length === 1 && !('row' in only) && only.logicalVolume === undefined)) {
    return [{ name: carriedName(only) ?? DEFAULT_VOLUME, size: undefined, ownerId: only?.ownerId ?? storageId }];
  }
  // Default names must not depend on element order, or an edit could assign a filesystem or service the wrong volume.
  const unnamed = uses.filter((use) => use.logicalVolume === undefined && !('row' in use));
  return uses.map(({ logicalVolume, ...use }) => ({
    ...use,
    name:
      logicalVolume ?? carriedName(use) ?? (unnamed.length === 1 && !('row' in use) ? DEFAULT_VOLUME : nameFromId(use)),
  }));
}

/** The logical volumes that a filesystem or a service uses, each with the block device of its group. */
export function logicalVolumesOf(
  owner: Filesystem | Service,
  index: DesignIndex,
): readonly (LogicalVolume & { readonly storageId: ElementId })[] {
  return (owner.type === 'filesystem' ? [owner.backingId] : rawStorageOf(owner)).flatMap((storageId) =>
    logicalVolumesOn(storageId, index)
      .filter(({ ownerId }) => ownerId === owner.id)
      .map((volume) => ({ ...volume, storageId })),
  );
}

/** Derives the volume name from the owner's id, which, unlike a name or mount point, never changes. */
function nameFromId({ ownerId, row = 0 }: Pick<LogicalVolume, 'ownerId' | 'row'>): string {
  return `${ownerId.replaceAll(/[^A-Za-z0-9]/g, '-')}${row === 0 ? '' : `-${row}`}`;
}

export function logicalVolumePath(volumeGroup: string, name = DEFAULT_VOLUME): string {
  return `/dev/${volumeGroup}/${name}`;
}

/** The logical volume device of a filesystem or of a service's raw volume. Undefined outside a volume group. */
export function logicalDeviceOf(
  storageId: ElementId,
  { ownerId, row }: Pick<LogicalVolume, 'ownerId' | 'row'>,
  index: DesignIndex,
): string | undefined {
  const volume = logicalVolumesOn(storageId, index).find((one) => one.ownerId === ownerId && one.row === row);
  return volume && logicalVolumePath(volumeGroupOn(index.get(storageId)), volume.name);
}

/** The device path of one of a service's raw volumes. Empty if its path on that server is unknown. */
export function rawDeviceOf(service: Service, row: number, serverId: ElementId, paths: PathContext): string {
  const storageId = service.rawVolumes?.[row]?.storageId ?? '';
  return (
    logicalDeviceOf(storageId, { ownerId: service.id, row }, paths.index) ??
    paths.systemPath(storageId, serverId)?.device ??
    ''
  );
}

/** True for a valid logical volume name, following the grammar and the reserved words of lvm(8), VALID NAMES. */
export function isLogicalVolumeName(name: string): boolean {
  const reserved =
    /^(\.\.?$|snapshot|pvmove)|_(cdata|cmeta|corig|iorig|mimage|mlog|pmspare|rimage|rmeta|tdata|tmeta|vdata|vorigin|wcorig)/;
  return /^[\w+.][\w+.-]*$/.test(name) && !reserved.test(name);
}

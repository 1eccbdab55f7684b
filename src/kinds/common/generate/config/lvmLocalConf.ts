import { linesOf, type ConfigFragment } from '#bundle/files/configFragment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Disk, Server } from '../../model/elements/index.ts';
import { rawUsersOf } from '../../model/storage/rawVolumes.ts';
import { storageWithVolumeGroups, volumeGroupUse } from '../../model/storage/volumeGroups.ts';

/**
 * The file for our LVM settings. It overrides lvm.conf, so the distribution's file is unchanged (lvm.conf(5),
 * lvmlocal.conf).
 */
export const LVM_FILE = 'etc/lvm/lvmlocal.conf';

/** The order of the parts of the file. The first pattern of the filter that matches applies. */
const ORDER = { global: 0, devices: 10, settings: 11, filter: 12, accept: 13, reject: 14, end: 15 } as const;

/** What one kind of storage adds to the filter of a host. */
export interface LvmFilter {
  /** Patterns such as `r|^/dev/drbd|`. */
  readonly patterns: readonly string[];
  readonly settings?: readonly string[];
  readonly elementIds: readonly ElementId[];
}

/** Adds patterns to the LVM filter of a host (lvm.conf(5), global_filter). */
export function lvmFilter(
  hostId: ElementId,
  { patterns, settings = [], elementIds }: LvmFilter,
): readonly ConfigFragment[] {
  const part = (order: number, text: string): ConfigFragment => ({
    hostId,
    path: LVM_FILE,
    order,
    once: true,
    lines: linesOf(text, ...elementIds),
  });
  return [
    part(ORDER.devices, 'devices {'),
    ...settings.map((setting) => part(ORDER.settings, `    ${setting}`)),
    part(ORDER.filter, '    global_filter = ['),
    ...patterns.map((pattern) => part(pattern.startsWith('a') ? ORDER.accept : ORDER.reject, `        "${pattern}",`)),
    part(ORDER.end, '    ]\n}'),
  ];
}

/** The pattern that rejects a plain device path, and the partitions that a guest or initiator creates: vdb1, nvme0n1p1, or -part1 for a link. */
export function rejectDevice(path: string): string {
  const partition = /^\/dev\/(?:disk|mapper)\//.test(path) ? '-part' : /\d$/.test(path) ? 'p' : '';
  return `r|^${path.replace(/[.+]/g, '[$&]')}(${partition}[0-9]+)?$|`;
}

/** True for /dev/<group>/<volume>, as LVM names its devices. LVM does not scan them (scan_lvs). */
export function isLogicalVolumePath(path: string): boolean {
  return /^\/dev\/(?!(?:disk|mapper|md)\/)[^/]+\/[^/]+$/.test(path);
}

/** The local disks that a guest or an iSCSI target uses whole. The host must not activate a volume group that they put there. */
export function rawDisks(index: DesignIndex): readonly Disk[] {
  return index
    .all(Disk)
    .filter(
      ({ id, device }) => isPlainPath(device) && !isLogicalVolumePath(device) && rawUsersOf(index, id).length > 0,
    );
}

/**
 * The LVM settings of every server that can use a volume group of the design. A group with one owner at a time carries
 * the owner's `uname -n` (lvmsystemid(7)). A shared group is locked through lvmlockd (lvmlockd(8)).
 */
export function lvmGlobals(paths: PathContext): readonly ConfigFragment[] {
  const { index } = paths;
  const grouped = storageWithVolumeGroups(index).map((storage) => ({
    storage,
    isShared: volumeGroupUse(storage.id, index) === 'shared',
    serverIds: paths.reaches(storage.id),
  }));
  return index.all(Server).flatMap(({ id: hostId }): ConfigFragment[] => {
    const here = grouped.filter(({ serverIds }) => serverIds.includes(hostId));
    if (here.length === 0) return [];
    const owned = here.filter(({ isShared }) => !isShared).map(({ storage }) => storage);
    const shared = here.filter(({ isShared }) => isShared).map(({ storage }) => storage);
    const lines = [
      ...linesOf('global {', ...idsOf(owned), ...idsOf(shared)),
      ...(owned.length > 0 ? linesOf('    system_id_source = "uname"', ...idsOf(owned)) : []),
      ...(shared.length > 0 ? linesOf('    use_lvmlockd = 1', ...idsOf(shared)) : []),
      ...linesOf('}', ...idsOf(owned), ...idsOf(shared)),
    ];
    return [{ hostId, path: LVM_FILE, order: ORDER.global, lines }];
  });
}

function idsOf(elements: readonly ElementBase[]): string[] {
  return elements.map(({ id }) => id);
}

import { linesOf, type ConfigFragment } from '#bundle/files/configFragment.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Server } from '../../model/elements/index.ts';
import { storageWithVolumeGroups, volumeGroupUse } from '../../model/storage/volumeGroups.ts';

/**
 * The file for our LVM settings. It overrides lvm.conf, so the distribution's file is unchanged (lvm.conf(5),
 * lvmlocal.conf).
 */
export const LVM_FILE = 'etc/lvm/lvmlocal.conf';

/** The order of sections in the file: global settings before those for one kind of storage. */
export const LVM_ORDER = { global: 0, devices: 10 } as const;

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
    return [{ hostId, path: LVM_FILE, order: LVM_ORDER.global, lines }];
  });
}

function idsOf(elements: readonly ElementBase[]): string[] {
  return elements.map(({ id }) => id);
}

import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { hasDevicesFile, volumeGroupOn } from '#kinds/common/index.ts';
import { drbdDevice } from '../../model/drbdDevice.ts';
import { hiddenDisks, isLogicalVolume } from './hiddenDisks.ts';
import type { ReplicaPlan } from './planResource.ts';

/**
 * The LVM filter of a host (lvm.conf(5), global_filter; DRBD user's guide, LVM with DRBD). It rejects the hidden backing disks, and
 * the DRBD devices without a volume group. The first match applies. Empty if no LVM can be below or above DRBD.
 */
export function lvmFilter(replicas: readonly ReplicaPlan[], index: DesignIndex): readonly ConfigLine[] {
  const disks = replicas.flatMap(({ replica, disks: own }) => own.map((disk) => ({ ...disk, replica })));
  const onLvm = disks.filter(({ path, meta }) => isLogicalVolume(path) || isLogicalVolume(meta));
  const hidden = replicas.flatMap((replica) => hiddenDisks(replica, index));
  const grouped = hidden.filter(({ volume }) => volumeGroupOn(volume) !== '');
  const raw = hidden.filter((disk) => !grouped.includes(disk));
  // A devices file keeps LVM away from DRBD devices too, and LVM warns about a filter beside it. For a hidden disk, the filter stays
  // as a safeguard on hosts without that file.
  if (hidden.length === 0 && (onLvm.length === 0 || hasDevicesFile(index.design.targetOs))) return [];
  const owners: ElementId[] = [
    ...new Set([...onLvm.map(({ replica }) => replica.id), ...hidden.map(({ volume }) => volume.id)]),
  ];
  const patterns = [
    ...grouped.map(({ volume }) => `a|^${drbdDevice(volume)}$|`),
    'r|^/dev/drbd|',
    ...grouped.map(({ path }) => `r|^${literally(path)}$|`),
    // The kernel also finds the partitions that a client creates.
    ...raw.map(({ path }) => `r|^${literally(path)}(${partitionSuffix(path)})?$|`),
  ];
  return linesOf(
    [
      'devices {',
      // Disable LVM's devices file, which would replace the filter: a DRBD secondary cannot be opened, so it cannot be added there.
      ...(grouped.length > 0 && hasDevicesFile(index.design.targetOs) ? ['    use_devicesfile = 0'] : []),
      `    global_filter = [ ${[...new Set(patterns)].map((pattern) => `"${pattern}"`).join(', ')} ]`,
      '}',
    ].join('\n'),
    ...owners,
  );
}

/** Escapes a path for an LVM regular expression. A plain path has no other special characters. */
function literally(path: string): string {
  return path.replace(/[.+]/g, '[$&]');
}

/** The pattern for what a partition adds to the name of its disk: vdb1, nvme0n1p1, or -part1 for a link. */
function partitionSuffix(path: string): string {
  if (/^\/dev\/(?:disk|mapper)\//.test(path)) return '-part[0-9]+';
  return /\d$/.test(path) ? 'p[0-9]+' : '[0-9]+';
}

import type { ConfigFragment } from '#bundle/files/configFragment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { hasDevicesFile, isLogicalVolumePath, lvmFilter, rejectDevice, volumeGroupOn } from '#kinds/common/index.ts';
import { drbdDevice } from '../../model/drbdDevice.ts';
import { hiddenDisks } from './hiddenDisks.ts';
import type { ReplicaPlan } from './planResource.ts';

/**
 * The LVM filter of a host (lvm.conf(5), global_filter; DRBD user's guide, LVM with DRBD). It rejects the hidden backing disks, and
 * the DRBD devices without a volume group. Empty if no LVM can be below or above DRBD.
 */
export function backingFilter(
  hostId: ElementId,
  replicas: readonly ReplicaPlan[],
  index: DesignIndex,
): readonly ConfigFragment[] {
  const disks = replicas.flatMap(({ replica, disks: own }) => own.map((disk) => ({ ...disk, replica })));
  const onLvm = disks.filter(({ path, meta }) => isLogicalVolumePath(path) || isLogicalVolumePath(meta));
  const hidden = replicas.flatMap((replica) => hiddenDisks(replica, index));
  const grouped = hidden.filter(({ volume }) => volumeGroupOn(volume) !== '');
  // A devices file keeps LVM away from DRBD devices too, and LVM warns about a filter beside it. For a hidden disk, the filter stays
  // as a safeguard on hosts without that file.
  if (hidden.length === 0 && (onLvm.length === 0 || hasDevicesFile(index.design.targetOs))) return [];
  const owners: ElementId[] = [
    ...new Set([...onLvm.map(({ replica }) => replica.id), ...hidden.map(({ volume }) => volume.id)]),
  ];
  return lvmFilter(hostId, {
    patterns: [
      ...grouped.map(({ volume }) => `a|^${drbdDevice(volume)}$|`),
      'r|^/dev/drbd|',
      ...hidden.map(({ path }) => rejectDevice(path)),
    ],
    // Disable LVM's devices file, which would replace the filter: a DRBD secondary cannot be opened, so it cannot be added there.
    settings: grouped.length > 0 && hasDevicesFile(index.design.targetOs) ? ['use_devicesfile = 0'] : [],
    elementIds: owners,
  });
}

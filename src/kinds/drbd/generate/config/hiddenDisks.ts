import type { DesignIndex } from '#core/model/designIndex.ts';
import { isLogicalVolumePath, rawUsersOf, volumeGroupOn } from '#kinds/common/index.ts';
import type { DiskPlan, ReplicaPlan } from './planResource.ts';

/**
 * The backing disks that LVM must not scan, because their DRBD volume holds a physical volume: that of the design, or one that an initiator or
 * guest creates on a raw volume. LVM would activate it at boot, and DRBD cannot attach a busy disk. LVM does not scan a logical volume (scan_lvs).
 */
export function hiddenDisks({ disks }: ReplicaPlan, index: DesignIndex): readonly DiskPlan[] {
  return disks.filter(
    ({ volume, path }) =>
      path !== 'none' &&
      (volumeGroupOn(volume) !== '' || (!isLogicalVolumePath(path) && rawUsersOf(index, volume.id).length > 0)),
  );
}

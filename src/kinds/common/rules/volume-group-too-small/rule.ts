import { printSize } from '#core/model/size.ts';
import { defineRule } from '#core/rules/rule.ts';
import { logicalVolumesOn } from '../../model/storage/logicalVolumes.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';

/** The default LVM extent size, in bytes. The metadata takes the space of one extent. */
const EXTENT = 4 * 1024 ** 2;

export const rule = defineRule({
  id: 'common/volume-group-too-small',
  title: 'Logical volumes do not fit in their volume group',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Reduce the sizes of the logical volumes, or enlarge the block device.',
  sources: [{ title: 'lvcreate(8)' }, { title: 'vgcreate(8), --physicalextentsize' }],
  appliesTo: 'all',
  check(storage, { index, paths }) {
    const volumes = logicalVolumesOn(storage.id, index);
    const available = volumes.some(({ size }) => size !== undefined) ? paths.sizeOf(storage.id) : undefined;
    const needed = volumes.reduce((sum, { size = 1 }) => sum + Math.ceil(size / EXTENT) * EXTENT, EXTENT);
    if (available === undefined || needed <= available) return [];
    return [
      {
        message: `The logical volumes and the metadata of ${volumeGroupOn(storage)} need ${printSize(needed)}, which is more than the ${printSize(available)} of ${storage.name}.`,
        related: [...new Set(volumes.map(({ ownerId }) => ownerId))],
      },
    ];
  },
});

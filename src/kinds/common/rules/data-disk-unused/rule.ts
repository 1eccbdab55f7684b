import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/data-disk-unused',
  title: 'Unused data disk',
  severity: 'info',
  remedy: 'Use the disk, or remove it from the design.',
  risk: 'A disk is provided that holds no data of this design.',
  sources: [{ title: 'Quorate: every data disk has a purpose' }],
  appliesTo: [Disk],
  check(disk, { index }) {
    if (disk.purpose !== 'data' || index.referrers(disk.id).some(({ spec }) => spec.to === 'storage')) return [];
    return [
      { message: `${formatQualifiedName(disk, index)} is not used by any resource, filesystem, brick or mount.` },
    ];
  },
});

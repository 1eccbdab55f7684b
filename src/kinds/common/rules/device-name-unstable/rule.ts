import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk } from '../../model/elements/index.ts';
import { isKernelName } from '../../model/values/isKernelName.ts';

export const rule = defineRule({
  id: 'common/device-name-unstable',
  title: 'Disk device name is not persistent',
  severity: 'info',
  remedy: 'Use a logical volume or a path under /dev/disk/by-id.',
  risk: 'Names such as /dev/sdb can change at a restart, and the storage then does not start or uses the wrong disk. The installation should use persistent names.',
  sources: [{ title: 'fstab(5), the first field' }],
  field: 'device',
  appliesTo: [Disk],
  check(disk, { index }) {
    const isUsed = index.referrers(disk.id).some(({ spec }) => spec.to === 'storage');
    if (disk.purpose !== 'data' || !isUsed || !isKernelName(disk.device)) return [];
    return [
      {
        message: `${formatQualifiedName(disk, index)} is specified as ${disk.device}, which depends on the order in which disks are detected. If that order changes, its storage does not start or uses another disk.`,
      },
    ];
  },
});

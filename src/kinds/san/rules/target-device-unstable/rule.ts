import { defineRule } from '#core/rules/rule.ts';
import { isKernelName } from '#kinds/common/index.ts';
import { Lun } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/target-device-unstable',
  title: 'Backstore device name is not persistent',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Use a logical volume or a path under /dev/disk/by-id.',
  sources: [{ title: 'udev(7), persistent names' }, { title: 'targetcli(8), backstores' }],
  field: 'targetDevice',
  appliesTo: [Lun],
  check(lun) {
    const { targetDevice = '' } = lun;
    if (!isKernelName(targetDevice)) return [];
    return [
      {
        message: `${lun.name} uses the backstore device ${targetDevice}, whose name depends on the order in which disks are detected.`,
      },
    ];
  },
});

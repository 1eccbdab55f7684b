import { isPlainPath } from '#core/model/isPlainPath.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/device-malformed',
  title: 'Invalid device path',
  severity: 'error',
  remedy: 'Enter a device path under /dev, such as /dev/vg0/data.',
  sources: [{ title: 'drbd.conf(5), disk' }, { title: 'fstab(5)' }],
  appliesTo: [Disk],
  originFields: ['disk.device'],
  check(disk, { index }) {
    return reportMalformed({
      owner: disk,
      index,
      field: 'device',
      text: disk.device,
      what: 'device path',
      grammar: 'a path under /dev/ that contains only letters, digits and _ . , : = + @ % -',
      isGood: (text) => isPlainPath(text) && text.startsWith('/dev/'),
    });
  },
});

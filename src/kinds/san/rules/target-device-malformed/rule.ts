import { isPlainPath } from '#core/model/isPlainPath.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Lun } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/target-device-malformed',
  title: 'Invalid backstore device',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Enter a device path under /dev, such as /dev/vg_san/kolab.',
  sources: [{ title: 'targetcli(8), backstores' }],
  appliesTo: [Lun],
  check(lun, { index }) {
    if (!lun.targetDevice) return [];
    return reportMalformed({
      owner: lun,
      index,
      field: 'targetDevice',
      text: lun.targetDevice,
      what: 'backstore device',
      grammar: 'a path under /dev/ that contains only letters, digits and _ . , : = + @ % -',
      isGood: (text) => isPlainPath(text) && text.startsWith('/dev/'),
    });
  },
});

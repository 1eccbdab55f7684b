import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isDeviceMapperName } from '#kinds/common/index.ts';
import { Lun } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/volume-group-malformed',
  title: 'Invalid volume group name on a LUN',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Choose a name of at most 127 letters, digits, _, . and - that starts with a letter or digit, or leave it empty.',
  sources: [{ title: 'lvm(8), valid names' }],
  appliesTo: [Lun],
  check(lun, { index }) {
    if (lun.volumeGroup === '') return [];
    return reportMalformed({
      owner: lun,
      index,
      field: 'volumeGroup',
      text: lun.volumeGroup,
      what: 'volume group',
      grammar: 'at most 127 letters, digits and _ . -, not starting with a hyphen, other than "." or ".."',
      isGood: isDeviceMapperName,
    });
  },
});

import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isDeviceMapperName, volumeGroupOn } from '#kinds/common/index.ts';
import { Volume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/volume-group-malformed',
  title: 'Invalid volume group name on a DRBD volume',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Choose a name of at most 127 letters, digits, _, . and - that starts with a letter or digit, or leave it empty.',
  sources: [{ title: 'lvm(8), valid names' }],
  appliesTo: [Volume],
  check(volume, { index }) {
    const text = volumeGroupOn(volume);
    if (text === '') return [];
    return reportMalformed({
      owner: volume,
      index,
      field: 'volumeGroup',
      text,
      what: 'volume group',
      grammar: 'at most 127 letters, digits and _ . -, not starting with a hyphen, other than "." or ".."',
      isGood: isDeviceMapperName,
    });
  },
});

import { reportMalformed } from '../../../../core/rules/reportMalformed.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { isMapName } from '../../../common/index.ts';
import { Lun } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/volume-group-malformed',
  title: 'Invalid volume group name on a LUN',
  severity: 'error',
  remedy: 'Choose a name of letters, digits, _ and -, or leave it empty.',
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
      grammar: 'letters, digits and _ . -',
      isGood: isMapName,
    });
  },
});

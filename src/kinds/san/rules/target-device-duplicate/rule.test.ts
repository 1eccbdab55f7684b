import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { Lun } from '../../model/elements.ts';
import { rule } from './rule.ts';

const second = (targetDevice: string, platform = 'linux-host') =>
  extend(change('san', { 'san-array': { platform } }), (build) =>
    build.add(Lun, 'lun-1', 'LUN 1', {
      arrayId: 'san-array',
      number: 1,
      wwid: '',
      alias: 'other',
      volumeGroup: '',
      initiatorIds: [],
      targetDevice,
    }),
  );

ruleCases(rule, {
  bad: {
    'the other name of the default device': { design: second('/dev/mapper/vg_san-kolab'), reports: ['lun-0', 'lun-1'] },
  },
  good: {
    'another volume': second('/dev/vg_san/other'),
    'an appliance': second('/dev/vg_san/kolab', 'appliance'),
  },
});

import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sideBySide } from '#tests/support/sideBySide.ts';
import { Lun } from '../../model/elements.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'both are the same': {
      design: change(
        extend('san', (build) => {
          build.add(Lun, 'lun-1', 'LUN 1', {
            arrayId: 'san-array',
            number: 1,
            size: 1024,
            wwid: '3600140500000000000000000000000a2',
            alias: 'archive',
            volumeGroup: 'vg_archive',
            initiatorIds: [],
          });
        }),
        { 'lun-1': { volumeGroup: 'vg_kolab', initiatorIds: ['san-initiator-1'] } },
      ),
      reports: ['lun-0', 'lun-1'],
      message: /vg_kolab, as does LUN/,
    },
  },
  good: {
    'the same on another array and other servers': () => sideBySide([template('san')(), template('san')()], false),
    'each has its own': extend('san', (build) => {
      build.add(Lun, 'lun-1', 'LUN 1', {
        arrayId: 'san-array',
        number: 1,
        size: 1024,
        wwid: '3600140500000000000000000000000a2',
        alias: 'archive',
        volumeGroup: 'vg_archive',
        initiatorIds: [],
      });
    }),
  },
});

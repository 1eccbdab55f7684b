import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { guestsOnSan, twoVolumesOnDrbd } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'a reserved word': {
      design: change(twoVolumesOnDrbd, { 'filesystem-projects': { logicalVolume: 'a_mlog' } }),
      reports: ['filesystem-projects'],
    },
    'the default name of another volume': {
      design: change(twoVolumesOnDrbd, { 'filesystem-projects': { logicalVolume: 'data' } }),
      reports: ['filesystem-drbd-kolab-volume-0', 'filesystem-projects'],
    },
    'a name that is too long with that of its group': {
      design: change(twoVolumesOnDrbd, {
        'drbd-kolab-volume-0': { volumeGroup: 'g'.repeat(25) },
        'filesystem-projects': { logicalVolume: 'a'.repeat(100) },
      }),
      reports: ['filesystem-projects'],
    },
    'a name that is too long with its hyphens doubled': {
      design: change(twoVolumesOnDrbd, { 'filesystem-projects': { logicalVolume: 'a-'.repeat(45) } }),
      reports: ['filesystem-projects'],
    },
    'a space in a raw volume': {
      design: change(guestsOnSan, { 'guest-web': { rawVolumes: [{ storageId: 'lun-guests', logicalVolume: 'a b' }] } }),
      reports: ['guest-web'],
    },
    'a device mapper name of 128 characters': {
      design: change(twoVolumesOnDrbd, { 'filesystem-projects': { logicalVolume: `${'a-'.repeat(38)}aaaa` } }),
      reports: ['filesystem-projects'],
    },
  },
  good: {
    'different names': guestsOnSan,
    'a long name': change(twoVolumesOnDrbd, {
      'drbd-kolab-volume-0': { volumeGroup: 'g'.repeat(24) },
      'filesystem-projects': { logicalVolume: 'a'.repeat(100) },
    }),
    'default names': change(twoVolumesOnDrbd, { 'filesystem-projects': { logicalVolume: undefined } }),
    'a device mapper name of 127 characters': change(twoVolumesOnDrbd, {
      'filesystem-projects': { logicalVolume: `${'a-'.repeat(38)}aaa` },
    }),
  },
});

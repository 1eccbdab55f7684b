import { change } from '../../../../../tests/rules/designs.ts';
import { ruleCases } from '../../../../../tests/rules/ruleCases.ts';
import { guestOnRawDrbd, guestsOnDrbd, guestsOnSan } from '../../../../../tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'a single primary': {
      design: change(guestOnRawDrbd, {
        'drbd-data': { mode: 'single-primary' },
        'drbd-data-bob': { role: 'secondary' },
      }),
      reports: ['guest-0'],
    },
    'images on a mount that fails over': {
      design: change('drbd-single-primary', { 'service-web': { role: 'guest', liveMigration: true } }),
      reports: ['service-web'],
    },
  },
  good: {
    'two primaries': guestOnRawDrbd,
    'a shared volume group on two primaries': guestsOnDrbd,
    'a LUN': guestsOnSan,
    'no live migration': change('drbd-single-primary', { 'service-web': { role: 'guest' } }),
  },
});

import { extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { addOneBrick } from '#tests/support/addOneBrick.ts';
import { guestOnRawDrbd } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'a brick lies on two primaries': {
      design: extend('drbd-dual-primary', (build) => {
        addOneBrick(build, { name: 'gv0', serverId: 'server-alice', backingId: 'drbd-data-volume-0' });
      }),
      reports: ['drbd-data-volume-0'],
      message: /Brick of gv0/,
    },
  },
  good: {
    'GFS2 lies on two primaries': template('drbd-dual-primary'),
    'a brick lies on a single primary': extend('drbd-single-primary', (build) => {
      addOneBrick(build, { name: 'gv0', serverId: 'server-alice', backingId: 'drbd-kolab-volume-0' });
    }),
    'a guest runs on one server at a time': guestOnRawDrbd,
  },
});

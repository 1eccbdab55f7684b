import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'the mount starts on the slave': {
      design: change('drbd-single-primary', {
        'mount-alice-srv-kolab': { serverId: 'server-bob', standbyIds: ['server-alice'] },
      }),
      reports: ['mount-alice-srv-kolab'],
      message: /bob/,
      fixable: true,
    },
    'both servers mount a single-primary volume': {
      design: extend('drbd-single-primary', (build) => {
        build.mount('/srv/copy', 'filesystem-drbd-kolab-volume-0', ['server-bob']);
      }),
      reports: ['mount-bob-srv-copy'],
      fixable: false,
    },
  },
  good: {
    'the mount starts on the master': template('drbd-single-primary'),
    'cross-link: each mount on its primary': template('drbd-cross-link'),
    'two primaries are promoted both, whatever is drawn': change('drbd-dual-primary', {
      'drbd-data-bob': { role: 'secondary' },
    }),
  },
});

test('the fix swaps the preferred and the standby server', () => {
  const design = change('drbd-single-primary', {
    'mount-alice-srv-kolab': { serverId: 'server-bob', standbyIds: ['server-alice'] },
  })();
  expect(findingOf(rule, design).fix!.edit(design, () => 'unused').elements['mount-alice-srv-kolab']).toMatchObject({
    serverId: 'server-alice',
    standbyIds: ['server-bob'],
  });
});

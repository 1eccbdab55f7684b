import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'IMAP starts on the slave': {
      design: change('drbd-single-primary', {
        'service-imap': { serverId: 'server-bob', standbyIds: ['server-alice'] },
      }),
      reports: ['service-imap'],
      message: /IMAP runs on bob/,
      fixable: true,
    },
    'LDAP sits on the wrong side of a cross-link': {
      design: change('drbd-cross-link', { 'service-ldap': { serverId: 'server-bob', standbyIds: [] } }),
      reports: ['service-ldap'],
      fixable: false,
    },
  },
  good: {
    'all services run on the master': template('drbd-single-primary'),
    'cross-link: each service on its primary': template('drbd-cross-link'),
    'its data lies elsewhere': change('drbd-single-primary', {
      'service-imap': { serverId: 'server-bob', standbyIds: [], dataPath: '/var/lib/imap' },
    }),
  },
});

test('the fix swaps the preferred and the standby server', () => {
  const design = change('drbd-single-primary', {
    'service-imap': { serverId: 'server-bob', standbyIds: ['server-alice'] },
  })();
  expect(findingOf(rule, design).fix!.edit(design, () => 'unused').elements['service-imap']).toMatchObject({
    serverId: 'server-alice',
    standbyIds: ['server-bob'],
  });
});

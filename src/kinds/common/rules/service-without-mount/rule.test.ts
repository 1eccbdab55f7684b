import { expect, test } from 'vitest';
import { change, draw, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { designOf } from '#tests/support/designOf.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'a clone, whose instances must not share the mount': {
      design: change('drbd-dual-primary', { 'service-imap': { runsOn: 'all', dataPath: '/var/spool/imap' } }),
      reports: ['service-imap'],
      fixable: false,
    },
    'a member of a tier beside a mount': {
      design: change(() => designOf('web-application'), { 'service-web1': { dataPath: '/var/www' } }),
      reports: ['service-web1'],
      fixable: true,
    },
    'the only member of a tier': {
      design: change(() => designOf('kolab-tiers'), { 'server-ldap2': null }),
      reports: ['service-ldap1'],
    },
    'another path than the mount': {
      design: change('drbd-single-primary', { 'service-imap': { dataPath: '/var/spool/imap', standbyIds: [] } }),
      reports: ['service-imap'],
      message: /\/var\/spool\/imap/,
      fixable: true,
    },
    'a path that only begins like it': {
      design: change('drbd-single-primary', { 'service-imap': { dataPath: '/srv/kolab2/imap', standbyIds: [] } }),
      reports: ['service-imap'],
    },
  },
  good: {
    'replicas in a tier': () => designOf('kolab-tiers'),
    'it may move, which is another mistake': change('drbd-single-primary', { 'service-imap': { dataPath: '/imap' } }),
    'below the mount': template('drbd-single-primary'),
    'the mount itself': change('drbd-single-primary', { 'service-imap': { dataPath: '/srv/kolab' } }),
  },
});

test('offers a data disk of the server, or else a new one', () => {
  const bare = draw((build) => void build.service('imap', '/var/spool/imap', [build.server('alice', {})]));
  const withDisk = extend(bare, (build) => void build.dataDisk('server-alice', '/dev/sdb'));
  expect(findingOf(rule, withDisk()).gestures).toEqual([{ drop: { move: 'service-imap' }, to: 'disk-alice-sdb' }]);
  expect(findingOf(rule, bare()).suggestions).toMatchObject([{ label: 'Store the data of IMAP on a new disk' }]);
});

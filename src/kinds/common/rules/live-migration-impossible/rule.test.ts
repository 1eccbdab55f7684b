import { expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import {
  guestAfterGuest,
  guestOnRawDrbd,
  guestsOnDrbd,
  guestsOnSan,
  guestWithAddress,
} from '#tests/variants/volumeVariants.ts';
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
    'a virtual IP address': { design: guestWithAddress, reports: ['guest-web'], message: /Address 192\.0\.2\.50/ },
    'a unit instead of the agent': {
      design: change(guestsOnSan, { 'guest-web': { unit: 'web-guest' } }),
      reports: ['guest-web'],
      message: /VirtualDomain/,
    },
    'no cluster': { design: change(guestOnRawDrbd, { 'cluster-kolab': null }), reports: ['guest-0'] },
    'images on GFS2 that is mounted on one server at a time': {
      design: change('drbd-dual-primary', {
        'mount-bob-srv-data': null,
        'mount-alice-srv-data': { standbyIds: ['server-bob'] },
        'service-web': { role: 'guest', liveMigration: true },
      }),
      reports: ['service-web'],
      message: /GFS2 Mount is not accessible on all/,
    },
  },
  good: {
    'a start after another guest': guestAfterGuest(false),
    'two primaries': guestOnRawDrbd,
    'a shared volume group on two primaries': guestsOnDrbd,
    'a LUN': guestsOnSan,
    'no live migration': change('drbd-single-primary', { 'service-web': { role: 'guest' } }),
    'together with another guest that migrates': change(guestAfterGuest(true), {
      'guest-web': { runsWithIds: ['guest-mail'] },
    }),
  },
});

test('lists the obstacle as related', () => {
  expect(findingOf(rule, guestWithAddress()).related).toEqual(['floating-address-192-0-2-50']);
});

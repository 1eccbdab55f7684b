import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { gfs2ExportOnLun } from '#tests/support/nfsDesigns.ts';
import { rule } from './rule.ts';

const moving = change('drbd-dual-primary', {
  'mount-bob-srv-data': null,
  'mount-alice-srv-data': { standbyIds: ['server-bob'] },
});

ruleCases(rule, {
  bad: {
    'it moves to bob': {
      design: moving,
      reports: ['mount-alice-srv-data'],
      fixable: true,
    },
    'it moves to a server where something else is mounted at its path': {
      design: change('drbd-dual-primary', { 'mount-alice-srv-data': { standbyIds: ['server-bob'] } }),
      reports: ['mount-alice-srv-data'],
      fixable: false,
    },
    'it has a journal for one server': {
      design: change('drbd-dual-primary', {
        'mount-bob-srv-data': null,
        'mount-alice-srv-data': { standbyIds: ['server-bob'] },
        'filesystem-drbd-data-volume-0': { journals: 1 },
      }),
      reports: ['mount-alice-srv-data'],
      fixable: false,
    },
    'it has a journal for each': {
      design: change('drbd-dual-primary', {
        'mount-bob-srv-data': null,
        'mount-alice-srv-data': { standbyIds: ['server-bob'] },
        'filesystem-drbd-data-volume-0': { journals: 2 },
      }),
      reports: ['mount-alice-srv-data'],
      fixable: true,
    },
    'it is made without locks': {
      design: change('drbd-dual-primary', {
        'mount-bob-srv-data': null,
        'mount-alice-srv-data': { standbyIds: ['server-bob'] },
        'filesystem-drbd-data-volume-0': { locking: 'lock_nolock' },
      }),
      reports: ['mount-alice-srv-data'],
      fixable: false,
    },
    'it moves to a server without the data': {
      design: change(
        extend('drbd-dual-primary', (build) => {
          build.server('charlie', {});
        }),
        { 'mount-alice-srv-data': { standbyIds: ['server-charlie'] } },
      ),
      reports: ['mount-alice-srv-data'],
      fixable: false,
    },
    'an address follows it': {
      design: change(moving, { 'floating-address-192-0-2-21': { followsId: 'mount-alice-srv-data' } }),
      reports: ['mount-alice-srv-data'],
    },
  },
  good: {
    'both mount it': template('drbd-dual-primary'),
    'it moves with an NFS server': gfs2ExportOnLun,
    'XFS moves': template('drbd-single-primary'),
  },
});

test('the fix does nothing once the mount is deleted', () => {
  const later = change(moving, { 'mount-alice-srv-data': null })();
  expect(findingOf(rule, moving()).fix!.edit(later, () => 'unused')).toEqual(later);
});

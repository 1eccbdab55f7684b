import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'XFS on two primaries': {
      design: change('drbd-dual-primary', { 'filesystem-drbd-data-volume-0': { fsType: 'xfs' } }),
      reports: ['filesystem-drbd-data-volume-0'],
      message: /xfs/,
      fixable: true,
    },
    'ext4 on a pair that was made dual-primary': {
      design: change('drbd-single-primary', {
        'drbd-kolab': { mode: 'dual-primary' },
        'filesystem-drbd-kolab-volume-0': { fsType: 'ext4' },
      }),
      reports: ['filesystem-drbd-kolab-volume-0'],
      fixable: true,
    },
    'XFS with data, over which GFS2 would be made': {
      design: change('drbd-dual-primary', {
        'filesystem-drbd-data-volume-0': { fsType: 'xfs' },
        'disk-bob-data': { content: 'in-use' },
      }),
      reports: ['filesystem-drbd-data-volume-0'],
      fixable: false,
    },
    'XFS on disks that are told empty': {
      design: change('drbd-dual-primary', {
        'filesystem-drbd-data-volume-0': { fsType: 'xfs' },
        'disk-bob-data': { content: 'empty' },
      }),
      reports: ['filesystem-drbd-data-volume-0'],
      fixable: true,
    },
  },
  good: {
    'OCFS2 on two primaries': change('drbd-dual-primary', { 'filesystem-drbd-data-volume-0': { fsType: 'ocfs2' } }),
    'XFS on a single primary': template('drbd-single-primary'),
  },
});

const mountedOnce = change('drbd-single-primary', { 'drbd-kolab': { mode: 'dual-primary' } });

test('the fix says whether it also adds a cluster', () => {
  expect(findingOf(rule, mountedOnce()).fix?.label).toBe('Change xfs on kolab to GFS2');
  expect(findingOf(rule, change(mountedOnce, { 'cluster-kolab': null })()).fix?.label).toMatch(/with a cluster/);
});

test('single-primary is an alternative only while one server mounts it', () => {
  const mountedTwice = change('drbd-dual-primary', { 'filesystem-drbd-data-volume-0': { fsType: 'xfs' } });
  expect(findingOf(rule, mountedOnce()).alternatives).toMatchObject([{ label: 'Go back to single-primary on kolab' }]);
  expect(findingOf(rule, mountedTwice()).alternatives).toEqual([]);
});

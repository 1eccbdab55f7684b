import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'it was not probed': {
      design: change('glusterfs', { 'gluster-peer-2': null }),
      reports: ['brick-2'],
      fixable: true,
    },
    'it was not probed, and has no address in the network of the pool': {
      design: change('glusterfs', { 'gluster-peer-2': null, 'address-gluster2-storage': null }),
      reports: ['brick-2'],
      fixable: false,
    },
    'with it the pool would be two that ask for server quorum': {
      design: change('glusterfs', { 'gluster-peer-2': null, 'gluster-volume-gv0': { serverQuorum: 'on' } }),
      reports: ['brick-2'],
      fixable: false,
    },
    'the pool names no network': {
      design: change('glusterfs', { 'gluster-peer-2': null, 'gluster-pool': { networkId: undefined } }),
      reports: ['brick-2'],
      fixable: true,
    },
  },
  good: {
    'each is a peer': template('glusterfs'),
  },
});

test('the fix does nothing once the pool is deleted', () => {
  const unprobed = change('glusterfs', { 'gluster-peer-2': null });
  const later = change(unprobed, { 'gluster-pool': null })();
  expect(findingOf(rule, unprobed()).fix!.edit(later, () => 'unused')).toEqual(later);
});

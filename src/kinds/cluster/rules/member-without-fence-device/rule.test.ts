import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'bob has none': {
      design: change('drbd-single-primary', { 'fence-bob': null }),
      reports: ['member-bob'],
      message: /no fence device for bob/,
    },
    'his device belongs to another cluster': {
      design: change(
        extend('drbd-single-primary', (build) => {
          build.cluster({ clusterName: 'other', serverIds: [], ringNetworkIds: [], fenceIps: [] });
        }),
        { 'fence-bob': { clusterId: 'cluster-other' } },
      ),
      reports: ['member-bob'],
    },
  },
  good: {
    'each has one': template('drbd-single-primary'),
    'one device for both': change('drbd-single-primary', {
      'fence-bob': null,
      'fence-alice': { targetIds: ['server-alice', 'server-bob'] },
    }),
  },
});

test('nothing starts only if the cluster has no device at all', () => {
  expect(
    findingOf(rule, change('drbd-single-primary', { 'fence-alice': null, 'fence-bob': null })()).effect?.type,
  ).toBe('prevents-start');
  expect(findingOf(rule, change('drbd-single-primary', { 'fence-bob': null })()).effect).toBeUndefined();
});

test('suggests a device for the node', () => {
  expect(findingOf(rule, change('drbd-single-primary', { 'fence-bob': null })()).suggestions).toMatchObject([
    { label: 'Add a fence device for bob' },
  ]);
});

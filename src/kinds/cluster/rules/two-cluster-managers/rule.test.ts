import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { sideBySide } from '#tests/support/sideBySide.ts';
import { rule } from './rule.ts';

const two = () => sideBySide([template('san')(), template('san')()], true);
const foreignFence = (agent: string) => change(two, { 'fence-kolab1-copy0': { agent, diskIds: ['lun-0'] } });
const split = (id: string, host: string) =>
  change(
    extend(id, (build) => build.cluster({ clusterName: 'other', serverIds: [], ringNetworkIds: [] })),
    { [`member-${host}`]: { clusterId: 'cluster-other' } },
  );

ruleCases(rule, {
  bad: {
    'a replica in another cluster': {
      design: split('drbd-single-primary', 'bob'),
      reports: ['drbd-kolab'],
      message: /can each promote kolab/,
    },
    'drbd-reactor beside Pacemaker': {
      design: change(split('drbd-dual-primary', 'bob'), { 'cluster-other': { manager: 'drbd-reactor' } }),
      reports: ['drbd-data'],
    },
    'a LUN': { design: split('san', 'kolab2'), reports: ['lun-0'], message: /can each write to LUN 0/ },
    'a LUN that another cluster reserves': { design: foreignFence('fence_scsi'), reports: ['lun-0'] },
    'a service without storage': {
      design: extend(two, (build) => build.service('haproxy', '', ['server-kolab1', 'server-kolab1-copy0'])),
      reports: ['service-haproxy'],
      message: /can each run/,
    },
  },
  good: {
    'two clusters with their own storage': two,
    'a replica outside any cluster, which has its own rule': change('drbd-single-primary', { 'member-bob': null }),
    'a tiebreaker in another cluster': change(split('drbd-single-primary', 'bob'), {
      'drbd-kolab-bob': { role: 'tie-breaker' },
      'mount-alice-srv-kolab': null,
      ...Object.fromEntries(['ldap', 'imap', 'smtp', 'web', 'database'].map((role) => [`service-${role}`, null])),
    }),
    'an SBD disk': foreignFence('fence_sbd'),
  },
});

test('suggests merging each cluster into the other', () => {
  const design = split('drbd-single-primary', 'bob')();
  const suggestions = findingOf(rule, design).suggestions!;
  expect(suggestions.map(({ label }) => label)).toEqual(['Merge other into kolab', 'Merge kolab into other']);
  expect(suggestions[0]!.edit(design, (type) => type).elements['cluster-other']).toBeUndefined();
});

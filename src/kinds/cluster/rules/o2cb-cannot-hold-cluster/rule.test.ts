import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const o2cb = (changes: Parameters<typeof change>[1]) =>
  change('drbd-dual-primary', {
    'filesystem-drbd-data-volume-0': { fsType: 'ocfs2', clusterStack: 'o2cb' },
    ...changes,
  });
const CLUSTER = 'cluster-kolab';

ruleCases(rule, {
  bad: {
    'a name with a hyphen': {
      design: o2cb({ [CLUSTER]: { clusterName: 'my-kolab' } }),
      reports: [CLUSTER],
      message: /my-kolab/,
    },
    'a node id above 254': {
      design: o2cb({ 'member-bob': { nodeId: 255 } }),
      reports: [CLUSTER],
      message: /254.* bob/,
    },
    'no IPv4 on any ring': {
      design: o2cb({ 'address-bob-ring': { ip: 'fd00::2' }, 'address-bob-replication': { ip: 'fd01::2' } }),
      reports: [CLUSTER],
      message: /IPv4 .* bob/,
    },
    'a hyphen in a name of the greatest length': {
      design: o2cb({ [CLUSTER]: { clusterName: 'sixteen-letters0' } }),
      reports: [CLUSTER],
    },
  },
  good: {
    plain: o2cb({}),
    'IPv4 on one of two rings': o2cb({ 'address-bob-ring': { ip: 'fd00::2' } }),
    'a name that is too long for any OCFS2': o2cb({ [CLUSTER]: { clusterName: 'a-name-of-seventee' } }),
    "Pacemaker's stack takes all": change('drbd-dual-primary', {
      'filesystem-drbd-data-volume-0': { fsType: 'ocfs2' },
      [CLUSTER]: { clusterName: 'my-kolab' },
    }),
    'no OCFS2': template('drbd-dual-primary'),
    'node id 254': o2cb({ 'member-bob': { nodeId: 254 } }),
  },
});

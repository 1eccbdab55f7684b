import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { edited, RECOVERY } from '#tests/sites/designs.ts';
import { rule } from './rule.ts';

const broken = (type, fields) => ({
  design: edited(RECOVERY, (builder) => builder.patch({ [builder.newest(type)]: fields })),
  reports: ['remote-copy'],
});

ruleCases(rule, {
  bad: {
    'DRBD 8.4': broken('drbd-resource', { generation: '8.4' }),
    'dual-primary': broken('drbd-resource', { mode: 'dual-primary' }),
    quorum: broken('drbd-resource', { quorum: 'majority' }),
    'no disk': broken('drbd-remote-copy', { disks: [] }),
    'a small disk': broken('disk', { size: 1024 ** 3 }),
    'no address': { design: change(RECOVERY, { 'address-charlie-replication': null }), reports: ['remote-copy'] },
    'only one of the pair is in the cluster': {
      design: change(RECOVERY, { 'member-bob': null }),
      reports: ['remote-copy'],
      message: /only for a single-primary pair/,
    },
  },
  good: {
    'the example': RECOVERY,
    'replicas of unknown size': change(RECOVERY, {
      'disk-alice-pgdata': { size: undefined },
      'disk-bob-pgdata': { size: undefined },
    }),
  },
});

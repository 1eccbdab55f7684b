import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { guestsOnSan } from '#tests/variants/volumeVariants.ts';
import { pingDesign } from '#tests/variants/linkVariants.ts';
import { crosswiseNfs } from '#tests/support/nfsDesigns.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'bob left the cluster': {
      design: change('drbd-dual-primary', { 'member-bob': null }),
      reports: ['server-bob'],
      message: /bob writes to shared storage \(\/srv\/data, data\)/,
      fixable: true,
    },
    'a shared volume group without a filesystem': {
      design: change(guestsOnSan, { 'member-kvm3': null }),
      reports: ['server-kvm3'],
      message: /shared storage \(.*vg_guests/,
    },
    'the other writer is under drbd-reactor, which does not fence': {
      design: change('drbd-dual-primary', { 'member-bob': null, 'cluster-kolab': { manager: 'drbd-reactor' } }),
      reports: ['server-bob'],
      fixable: false,
    },
    'GFS2 that fails over needs the lock manager too': {
      design: change('san', {
        'filesystem-lun-0': { fsType: 'gfs2' },
        'lun-0': { volumeGroup: '' },
        'member-kolab2': null,
      }),
      reports: ['server-kolab2'],
    },
  },
  good: {
    'both are members': template('drbd-dual-primary'),
    'a single primary is no shared writer': change('drbd-single-primary', { 'member-bob': null }),
    'a cloned link monitor is no storage': change(pingDesign, { 'member-bob': null }),
    'a cloned NFS daemon is no storage': change(crosswiseNfs, { 'member-bob': null }),
  },
});

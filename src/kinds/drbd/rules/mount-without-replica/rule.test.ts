import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { engine } from '#engine/engine.ts';
import { twoVolumesOnDrbd } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'two logical volumes that move together': {
      design: change(twoVolumesOnDrbd, { 'drbd-kolab-bob': { role: 'tie-breaker', disks: [] } }),
      reports: ['mount-alice-srv-kolab', 'mount-alice-srv-projects'],
      fixable: false,
    },
    'it may move to a server without a replica': {
      design: change(
        extend('drbd-single-primary', (build) => {
          build.server('charlie', {});
        }),
        { 'mount-alice-srv-kolab': { standbyIds: ['server-bob', 'server-charlie'] } },
      ),
      reports: ['mount-alice-srv-kolab'],
      message: /charlie/,
    },
    'the replica of its standby was deleted; services that follow the mount stay with it': {
      design: change('drbd-single-primary', { 'drbd-kolab-bob': null }),
      reports: ['mount-alice-srv-kolab'],
      message: /bob/,
      fixable: true,
    },
    'an NFS server has to move with it, so that it cannot stay': {
      design: () => engine.remove(kernelNfsOnDrbd(), ['drbd-nfs-bob']),
      reports: ['mount-alice-srv-nfs'],
      message: /bob/,
      fixable: false,
    },
    'it lives on a server without a replica': {
      design: change('drbd-single-primary', { 'drbd-kolab-alice': null }),
      reports: ['mount-alice-srv-kolab'],
      message: /alice/,
      fixable: false,
    },
    'it is alone in its volume group': {
      design: change('drbd-single-primary', {
        'drbd-kolab-bob': null,
        'drbd-kolab-volume-0': { volumeGroup: 'vg_kolab' },
      }),
      reports: ['mount-alice-srv-kolab'],
      fixable: true,
    },
    'another mount of its filesystem does not move': {
      design: extend(change('drbd-single-primary', { 'drbd-kolab-bob': null }), (build) => {
        build.mount('/srv/again', 'filesystem-drbd-kolab-volume-0', ['server-alice']);
      }),
      reports: ['mount-alice-srv-kolab'],
      fixable: true,
    },
  },
  good: {
    'it moves between the replicas': template('drbd-single-primary'),
    'an NFS mount needs none': template('nas'),
  },
});

import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { guestsMovingTogether, guestsOnSan, twoVolumesOnDrbd } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'mounts that prefer different servers': {
      design: change(twoVolumesOnDrbd, {
        'mount-alice-srv-projects': { serverId: 'server-bob', standbyIds: ['server-alice'] },
      }),
      reports: ['drbd-kolab-volume-0'],
    },
    'one mount does not fail over': {
      design: change(twoVolumesOnDrbd, { 'mount-alice-srv-projects': { standbyIds: [] } }),
      reports: ['drbd-kolab-volume-0'],
    },
    'a guest with other servers': {
      design: change(guestsMovingTogether, { 'guest-web': { standbyIds: ['server-kvm2'] } }),
      reports: ['lun-guests'],
    },
    'a mount at boot in a shared group': {
      design: extend(
        guestsOnSan,
        (build) => void build.mount('/srv/iso', build.filesystem('lun-guests', 'xfs'), ['server-kvm1']),
      ),
      reports: ['lun-guests'],
    },
  },
  good: {
    'mounts with the same servers': twoVolumesOnDrbd,
    'guests with the same servers': guestsMovingTogether,
    'a shared group': guestsOnSan,
    'a cluster filesystem in a shared group': extend(
      guestsOnSan,
      (build) => void build.mount('/srv/iso', build.filesystem('lun-guests', 'gfs2'), ['server-kvm1']),
    ),
  },
});

import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'GFS2 on an export': {
      design: extend('nas', (build) => {
        build.filesystem('export-kolab', 'gfs2');
      }),
      reports: ['filesystem-export-kolab'],
    },
    'XFS on a GlusterFS volume': {
      design: extend('glusterfs', (build) => {
        build.filesystem('gluster-volume-gv0', 'xfs');
      }),
      reports: ['filesystem-gluster-volume-gv0'],
    },
  },
  good: {
    'XFS on a volume': template('drbd-single-primary'),
    'XFS on a LUN': template('san'),
    'a filesystem on itself, which has its own rule': change('san', {
      'filesystem-lun-0': { backingId: 'filesystem-lun-0' },
    }),
  },
});

import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { designOf } from '#tests/support/designOf.ts';
import { glusterDesign } from '#tests/support/glusterDesign.ts';
import { rule } from './rule.ts';

const replica = (device: string) => change(() => designOf('postgresql-drbd'), { 'disk-alice-pgdata': { device } });
const spare = (isMounted: boolean) =>
  extend('drbd-single-primary', (build) => {
    const diskId = build.dataDisk('server-alice', '/dev/sdc');
    if (isMounted) build.mount('/srv/scratch', build.filesystem(diskId, 'xfs'), ['server-alice']);
  });

ruleCases(rule, {
  bad: {
    'a DRBD backing disk': { design: replica('/dev/nvme1n1'), reports: ['disk-alice-pgdata'], fixable: false },
    bricks: {
      design: () => glusterDesign({ form: 'distribute', bricks: 2, setSize: 1 }),
      reports: ['disk-n1-vdb', 'disk-n2-vdb'],
    },
    'a local filesystem': { design: spare(true), reports: ['disk-alice-sdc'], message: /as \/dev\/sdc, which/ },
  },
  good: {
    'logical volumes, and system disks by kernel name': template('drbd-single-primary'),
    'a path by ID': replica('/dev/disk/by-id/wwn-0x5000c500a1b2c3d4'),
    'an unused disk': spare(false),
  },
});

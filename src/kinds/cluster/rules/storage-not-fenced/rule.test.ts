import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { reservationDesign } from '#tests/support/fencingDesigns.ts';
import { FenceDevice } from '../../model/elements.ts';
import { rule } from './rule.ts';

const onDrbd = change('drbd-single-primary', { 'fence-alice': { agent: 'fence_scsi' } });

ruleCases(rule, {
  bad: {
    'the data LUN is not reserved': {
      design: change(reservationDesign, { reservation: { diskIds: [] } }),
      reports: ['cluster-kolab'],
      message: /LUN 0/,
    },
    'DRBD on local disks': { design: onDrbd, reports: ['cluster-kolab'] },
    'only the device of one node lacks the LUN': {
      design: extend(change(reservationDesign, { reservation: { targetIds: ['server-kolab1'] } }), (build) => {
        const device = { clusterId: 'cluster-kolab', targetIds: ['server-kolab2'], ip: '', delay: 0 };
        build.add(FenceDevice, 'empty', 'empty', { ...device, agent: 'fence_mpath' });
      }),
      reports: ['cluster-kolab'],
      message: /fenced by empty stays/,
    },
  },
  good: {
    'the data LUN is reserved': reservationDesign,
    'fencing is off': change(onDrbd, { 'cluster-kolab': { fencing: 'off' } }),
    'power fencing in the same level': change(onDrbd, {
      'fence-alice': { level: 1 },
      'fence-bob': { level: 1, targetIds: ['server-alice', 'server-bob'] },
    }),
  },
});

import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const sbd = (diskId: string) => ({ agent: 'fence_sbd', diskIds: [diskId] });
const onDrbd = (id: string, name = 'kolab') => change(id, { 'fence-alice': sbd(`drbd-${name}-volume-0`) });
const onLun = change('san', { 'fence-kolab1': sbd('lun-0') });

ruleCases(rule, {
  bad: {
    'single-primary DRBD': { design: onDrbd('drbd-single-primary'), reports: ['fence-alice'], message: /promoted/ },
    'dual-primary DRBD': { design: onDrbd('drbd-dual-primary', 'data'), reports: ['fence-alice'] },
    'a disk of a node': {
      design: change('drbd-single-primary', { 'fence-alice': sbd('disk-bob-kolab') }),
      reports: ['fence-alice'],
      message: /stored on bob/,
    },
    'a LUN that the cluster serves': {
      design: change(onLun, { 'san-controller-a': { port: '192.0.2.10' } }),
      reports: ['fence-kolab1'],
      message: /192.0.2.10/,
    },
  },
  good: {
    'a LUN of an array': onLun,
    'a leftover disk of another agent': change(onDrbd('drbd-single-primary'), {
      'fence-alice': { agent: 'fence_ipmilan' },
    }),
  },
});

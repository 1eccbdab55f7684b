import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'both at one place': {
      design: change('glusterfs', { 'brick-2': { serverId: 'server-gluster1' } }),
      reports: ['brick-1', 'brick-2'],
    },
  },
  good: {
    'the same directory on two servers': template('glusterfs'),
    'one inside the other, which has its own rule': change('glusterfs', {
      'brick-1': { path: '/data/brick' },
      'brick-2': { serverId: 'server-gluster1', path: '/data/brick/inner' },
    }),
  },
});

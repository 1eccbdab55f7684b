import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'both are one subnet': {
      design: change('drbd-single-primary', { 'network-ring': { cidr: '10.1.1.0/24' } }),
      reports: ['network-replication', 'network-ring'],
      message: /shares the subnet 10\.1\.1\.0\/24 with/,
    },
  },
  good: {
    'each has its own': template('drbd-single-primary'),
  },
});

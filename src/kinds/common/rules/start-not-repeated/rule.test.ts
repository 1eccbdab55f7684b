import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const timeout = (value) => ({ metaOptions: [{ name: 'failure-timeout', value }] });
const agent = { agent: 'ocf:heartbeat:mysql' };

ruleCases(rule, {
  bad: {
    'an agent on NFS with failure-timeout 0': {
      design: change('nas', { 'service-database': { ...agent, ...timeout('0') } }),
      reports: ['service-database'],
      fixable: true,
    },
  },
  good: {
    'no failure-timeout, so that the timer repeats the start': change('nas', { 'service-database': agent }),
    'a failure-timeout of its own': change('nas', { 'service-database': { ...agent, ...timeout('2min') } }),
    'a unit, which waits for the locks': change('nas', { 'service-database': timeout('0') }),
    'block storage': change('drbd-single-primary', { 'service-database': { ...agent, ...timeout('0') } }),
  },
});

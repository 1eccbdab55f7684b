import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'an underscore': {
      design: change('drbd-single-primary', { 'server-alice': { hostName: 'kolab_1' } }),
      reports: ['server-alice'],
      message: /"kolab_1"/,
    },
    'no name': {
      design: change('drbd-single-primary', { 'server-alice': { hostName: '' } }),
      reports: ['server-alice'],
      message: /has no hostname/,
    },
    'a line end': {
      design: change('drbd-single-primary', { 'server-alice': { hostName: 'alice\nbob' } }),
      reports: ['server-alice'],
      message: /alice\\nbob/,
    },
    'the name of an unconfigured host': {
      design: change('drbd-single-primary', { 'server-alice': { hostName: 'localhost.localdomain' } }),
      reports: ['server-alice'],
      message: /loopback/,
    },
    'a name too long': {
      design: change('drbd-single-primary', { 'server-alice': { hostName: 'x'.repeat(254) } }),
      reports: ['server-alice'],
    },
  },
  good: {
    'short names': template('drbd-single-primary'),
    'a full name': change('drbd-single-primary', { 'server-alice': { hostName: 'alice.example.org' } }),
    'the longest label': change('drbd-single-primary', { 'server-alice': { hostName: 'x'.repeat(63) } }),
  },
});

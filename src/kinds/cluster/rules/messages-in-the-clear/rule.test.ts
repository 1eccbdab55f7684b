import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'extra options': {
      design: change('drbd-single-primary', {
        'cluster-kolab': {
          extraCorosyncOptions: ['crypto_cipher', 'crypto_hash'].map((name) => ({
            section: 'totem',
            name,
            value: 'none',
          })),
        },
      }),
      reports: ['cluster-kolab'],
      fixable: true,
    },
    'switched off': {
      design: change('drbd-single-primary', { 'cluster-kolab': { encryption: 'off' } }),
      reports: ['cluster-kolab'],
      fixable: true,
    },
  },
  good: {
    'not told, so that the file has it on': template('drbd-single-primary'),
    'switched on': change('drbd-single-primary', { 'cluster-kolab': { encryption: 'on' } }),
  },
});

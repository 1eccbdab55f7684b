import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { GIB } from '#templates/builder.ts';
import { rule } from './rule.ts';

/** The bitmap size for 500 GiB and two slots. */
const BITMAP = 32_768_000;

ruleCases(rule, {
  bad: {
    'a byte less than the bitmap': {
      design: change('drbd-single-primary', { 'server-bob': { memory: BITMAP - 1 } }),
      reports: ['server-bob'],
      message: /bob needs 31.25 MiB of memory for DRBD bitmaps, but has/,
      fixable: false,
    },
    'the services take the rest': {
      design: change('drbd-single-primary', {
        'server-alice': { memory: 4 * GIB },
        'service-imap': { memory: 3 * GIB },
        'service-ldap': { memory: GIB },
      }),
      reports: ['server-alice'],
      message: /in addition to 4 GiB for its services/,
    },
    'the bitmaps of two replicas': {
      design: change('drbd-cross-link', { 'server-alice': { memory: BITMAP } }),
      reports: ['server-alice'],
    },
  },
  good: {
    'nothing is told of the memory': template('drbd-single-primary'),
    'just enough': change('drbd-single-primary', { 'server-bob': { memory: BITMAP } }),
    'just enough beside a service': change('drbd-single-primary', {
      'server-alice': { memory: BITMAP + GIB },
      'service-imap': { memory: GIB },
    }),
    'the services alone want too much': change('drbd-single-primary', {
      'server-alice': { memory: GIB },
      'service-imap': { memory: 2 * GIB },
    }),
    'a server without replicas': change('san', { 'server-kolab1': { memory: 1 } }),
    'a tie-breaker keeps no bitmap': change('drbd-single-primary', {
      'server-bob': { memory: 1 },
      'drbd-kolab-bob': { role: 'tie-breaker' },
    }),
  },
});

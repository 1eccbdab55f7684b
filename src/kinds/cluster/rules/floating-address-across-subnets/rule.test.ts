import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { RECOVERY } from '#tests/sites/designs.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'the standby is behind a router': {
      design: change(RECOVERY, { 'server-bob': { siteId: 'site-recovery' } }),
      reports: ['floating-address-192-0-2-10'],
    },
  },
  good: { 'only the remote copy is': RECOVERY },
});

import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const mounted = (...options: string[]) => change('drbd-single-primary', { 'mount-alice-srv-kolab': { options } });

ruleCases(rule, {
  bad: {
    'all but the web server': {
      design: mounted('noatime', 'ro'),
      reports: ['service-database', 'service-imap', 'service-ldap', 'service-smtp'],
      message: /writes to \/srv\/kolab, which is mounted read-only \(ro\)/,
    },
  },
  good: {
    'no options': mounted(),
    'rw after ro': mounted('ro', 'rw'),
    'only after errors': mounted('errors=remount-ro'),
  },
});

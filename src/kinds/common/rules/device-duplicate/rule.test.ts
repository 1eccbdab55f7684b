import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'both are /dev/vg0/ldap': {
      design: change('drbd-cross-link', { 'disk-alice-imap': { device: '/dev/vg0/ldap' } }),
      reports: ['disk-alice-imap', 'disk-alice-ldap'],
      message: /Data Disk of alice .* also the device of another disk/,
    },
    'a disk and its partition': {
      design: change('drbd-cross-link', {
        'disk-alice-imap': { device: '/dev/sdb' },
        'disk-alice-ldap': { device: '/dev/sdb1' },
      }),
      reports: ['disk-alice-imap', 'disk-alice-ldap'],
      message: /contains \/dev\/sdb1 of|is part of \/dev\/sdb of/,
    },
  },
  good: {
    'the same path on two servers': template('drbd-cross-link'),
  },
});

import { change, template } from '../../../../../tests/rules/designs.ts';
import { ruleCases } from '../../../../../tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const sticky = (stickiness: number) => change('drbd-single-primary', { 'cluster-kolab': { stickiness } });

ruleCases(rule, {
  bad: {
    none: { design: sticky(0), reports: ['cluster-kolab'], message: /stickiness of 0, kolab moves/, fixable: true },
    // The group has a mount, an address, five services and the ten mounts of their directories.
    '17 resources with 5 each are 85': { design: sticky(5), reports: ['cluster-kolab'] },
  },
  good: {
    'as the templates have it': template('drbd-single-primary'),
    '17 resources with 6 each are 102': sticky(6),
    'nothing that has a choice': change(sticky(0), {
      'mount-alice-srv-kolab': null,
      'service-ldap': null,
      'service-database': null,
      'service-imap': null,
      'service-smtp': null,
      'service-web': null,
    }),
  },
});

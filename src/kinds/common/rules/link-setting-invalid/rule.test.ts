import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { bondedDesign } from '#tests/variants/linkVariants.ts';
import { rule } from './rule.ts';

const reports = ['address-alice-client'];

ruleCases(rule, {
  bad: {
    'an alias': { design: change(bondedDesign, { 'address-alice-client': { interfaceName: 'eth0:1' } }), reports },
    'one port on two switches': {
      design: change(bondedDesign, { 'address-alice-client': { linkType: 'single' } }),
      reports,
      message: /single port/,
    },
    'the link of another server': {
      design: change(bondedDesign, { 'address-alice-client': { sharesLinkWithId: 'address-bob-client' } }),
      reports,
    },
  },
  good: {
    'no details': template('drbd-single-primary'),
    'VLANs on a bond': bondedDesign,
    'one port on one switch': change(bondedDesign, {
      'address-alice-client': { linkType: 'single', domainIds: ['switch-a'] },
    }),
  },
});

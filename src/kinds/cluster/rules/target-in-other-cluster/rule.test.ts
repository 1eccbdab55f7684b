import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sideBySide } from '#tests/support/sideBySide.ts';
import { rule } from './rule.ts';

const two = () => sideBySide([template('san')(), template('san')()], true);

ruleCases(rule, {
  bad: {
    'a fence target': {
      design: change(two, { 'fence-kolab1': { targetIds: ['server-kolab1-copy0'] } }),
      reports: ['fence-kolab1'],
    },
    'a followed service': {
      design: change(two, { 'floating-address-192-0-2-10': { followsId: 'service-web-copy0' } }),
      reports: ['floating-address-192-0-2-10'],
    },
  },
  good: {
    'two separate clusters': two,
    'a server in no cluster, which has its own rule': change('san', { 'member-kolab1': null }),
    'an address that other software moves': change(two, {
      'floating-address-192-0-2-10': { followsId: 'service-web-copy0', failoverBy: 'other' },
    }),
  },
});

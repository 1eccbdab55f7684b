import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { FailureDomain } from '#kinds/common/index.ts';
import { rule } from './rule.ts';

const switched = extend('drbd-single-primary', (build) => {
  for (const id of ['switch-a', 'switch-b']) build.add(FailureDomain, id, id, { sort: 'switch' });
});

ruleCases(rule, {
  bad: {
    'one port for both': {
      design: change('drbd-single-primary', {
        'address-alice-ring': { sharesLinkWithId: 'address-alice-replication' },
      }),
      reports: ['cluster-kolab'],
      message: /use one port of alice/,
    },
    'one switch for both': {
      design: change(switched, {
        'network-ring': { domainIds: ['switch-a'] },
        'network-replication': { domainIds: ['switch-a'] },
      }),
      reports: ['cluster-kolab'],
      message: /\(replication and ring\) depend on switch-a/,
      fixable: false,
    },
  },
  good: {
    'one bond for both': change('drbd-single-primary', {
      'address-alice-ring': { sharesLinkWithId: 'address-alice-replication' },
      'address-alice-replication': { linkType: 'bond' },
    }),
    'not told': template('drbd-single-primary'),
    'two switches': change(switched, {
      'network-ring': { domainIds: ['switch-a'] },
      'network-replication': { domainIds: ['switch-b'] },
    }),
    'one of them hangs on both switches': change(switched, {
      'network-ring': { domainIds: ['switch-a'] },
      'network-replication': { domainIds: ['switch-a', 'switch-b'] },
    }),
    'a third ring elsewhere': change(switched, {
      'cluster-kolab': { ringNetworkIds: ['network-ring', 'network-replication', 'network-client'] },
      'network-ring': { domainIds: ['switch-a'] },
      'network-replication': { domainIds: ['switch-a'] },
    }),
    'one ring, of which another rule speaks': change(switched, {
      'cluster-kolab': { ringNetworkIds: ['network-ring', 'network-ring'] },
      'network-ring': { domainIds: ['switch-a'] },
    }),
  },
});

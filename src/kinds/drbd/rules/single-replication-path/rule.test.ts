import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { FailureDomain } from '#kinds/common/index.ts';
import { rule } from './rule.ts';

const withSwitches = (...domainIds: string[]) =>
  change(
    extend('drbd-single-primary', (build) => {
      for (const name of ['switch-1', 'switch-2']) build.add(FailureDomain, name, name, { sort: 'switch' });
      build.add(FailureDomain, 'feed', 'feed', { sort: 'power-feed' });
    }),
    { 'network-replication': { domainIds } },
  );

ruleCases(rule, {
  bad: {
    'one network': {
      design: template('drbd-single-primary'),
      reports: ['drbd-kolab'],
      message: /one replication link \(replication\)/,
      fixable: false,
    },
    'one network on one switch': { design: withSwitches('switch-1', 'feed'), reports: ['drbd-kolab'] },
    'single ports in a network with two switches': {
      design: withSwitches('switch-1', 'switch-2'),
      reports: ['drbd-kolab'],
    },
    'a bond on one server only': {
      design: change('drbd-single-primary', { 'address-alice-replication': { linkType: 'bond' } }),
      reports: ['drbd-kolab'],
    },
    'DRBD 8.4 uses the first of two': {
      design: change('drbd-single-primary', {
        'drbd-kolab': { networkIds: ['network-replication', 'network-ring'], generation: '8.4' },
      }),
      reports: ['drbd-kolab'],
    },
  },
  good: {
    'a bond on both servers': change('drbd-single-primary', {
      'address-alice-replication': { linkType: 'bond' },
      'address-bob-replication': { linkType: 'bond' },
    }),
    'dual-primary has a rule of its own': change('drbd-dual-primary', {
      'drbd-data': { networkIds: ['network-ring'] },
    }),
    'no network at all is another mistake': change('drbd-single-primary', { 'drbd-kolab': { networkIds: [] } }),
    'two networks': change('drbd-single-primary', {
      'drbd-kolab': { networkIds: ['network-replication', 'network-ring'] },
    }),
  },
});

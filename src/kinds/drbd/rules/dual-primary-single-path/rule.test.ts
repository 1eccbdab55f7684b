import { change, extend, template, type MakeDesign } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { FailureDomain } from '#kinds/common/index.ts';
import { rule } from './rule.ts';

const on84 = change('drbd-dual-primary', { 'drbd-data': { generation: '8.4' } });
const withSwitches = (...domainIds: string[]): MakeDesign =>
  change(
    extend(on84, (build) => {
      for (const name of domainIds) build.add(FailureDomain, name, name, { sort: 'switch' });
    }),
    { 'network-replication': { domainIds } },
  );

ruleCases(rule, {
  bad: {
    'one network': {
      design: change('drbd-dual-primary', { 'drbd-data': { networkIds: ['network-replication'] } }),
      reports: ['drbd-data'],
    },
    'DRBD 8.4 uses the first of two': { design: on84, reports: ['drbd-data'] },
    'one network on one switch': { design: withSwitches('switch-1'), reports: ['drbd-data'] },
    'single ports in a network with two switches': {
      design: withSwitches('switch-1', 'switch-2'),
      reports: ['drbd-data'],
    },
    'bonds to one switch': {
      design: change(withSwitches('switch-1'), {
        'address-alice-replication': { linkType: 'bond' },
        'address-bob-replication': { linkType: 'bond' },
      }),
      reports: ['drbd-data'],
    },
  },
  good: {
    'DRBD 8.4 with bonds to two switches': change(withSwitches('switch-1', 'switch-2'), {
      'address-alice-replication': { linkType: 'bond' },
      'address-bob-replication': { linkType: 'bond' },
    }),
    'two networks': template('drbd-dual-primary'),
    'one network for a single primary': template('drbd-single-primary'),
  },
});

import { importedCluster } from '#tests/import/runningCluster.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { patchElement } from '#core/edits/edit.ts';
import { engine } from '#engine/engine.ts';
import { rule } from './rule.ts';

const withoutService = () => engine.remove(importedCluster(), ['service-1', 'floating-address-1', 'network-3']);

ruleCases(rule, {
  bad: {
    'networks without subnets': {
      design: withoutService,
      reports: ['network-1', 'network-2'],
      message: /“Subnet”.* is unknown/,
      fixable: false,
    },
  },
  good: {
    'subnets that were entered': () =>
      patchElement(patchElement(withoutService(), 'network-1', { cidr: '10.1.0.0/24' }), 'network-2', {
        cidr: '10.2.0.0/24',
      }),
    'a design that was drawn': () => engine.fromTemplate('drbd-single-primary')!,
  },
});

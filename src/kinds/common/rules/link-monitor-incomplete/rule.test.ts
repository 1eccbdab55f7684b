import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { bondedDesign, pingDesign, VIP } from '#tests/variants/linkVariants.ts';
import { rule } from './rule.ts';

const reports = [VIP];

ruleCases(rule, {
  bad: {
    'no target': { design: change(pingDesign, { [VIP]: { pingHosts: [] } }), reports, message: /has no ping target/ },
    'a name as the target': { design: change(pingDesign, { [VIP]: { pingHosts: ['gate way'] } }), reports },
    'no interface': { design: change(pingDesign, { [VIP]: { monitor: 'ethmonitor' } }), reports },
    'different interfaces': {
      design: change(bondedDesign, { 'address-bob-client': { interfaceName: 'eno1' } }),
      reports,
    },
  },
  good: { 'no monitor': template('drbd-single-primary'), ping: pingDesign, ethmonitor: bondedDesign },
});

test('interface names are to do only while none is entered', () => {
  const unnamed = change(pingDesign, { [VIP]: { monitor: 'ethmonitor' } });
  expect(findingOf(rule, unnamed()).isMissingValue).toBe(true);
  expect(
    findingOf(rule, change(unnamed, { 'address-bob-client': { interfaceName: 'eno1' } })()).isMissingValue,
  ).toBeUndefined();
});

import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { bondedDesign, pingDesign, VIP } from '#tests/variants/linkVariants.ts';
import { engine } from '#engine/engine.ts';
import type { Design } from '#core/model/design.ts';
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

const findingOf = (design: Design) => engine.analyze(design).findings.find(({ ruleId }) => ruleId === rule.id)!;

test('interface names are to do only while none is entered', () => {
  const unnamed = change(pingDesign, { [VIP]: { monitor: 'ethmonitor' } });
  expect(findingOf(unnamed()).isMissingValue).toBe(true);
  expect(
    findingOf(change(unnamed, { 'address-bob-client': { interfaceName: 'eno1' } })()).isMissingValue,
  ).toBeUndefined();
});

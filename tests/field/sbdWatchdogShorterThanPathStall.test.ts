import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { change } from '../rules/designs.ts';
import { sbdOnLunDesign } from '../support/fencingDesigns.ts';

function warningsWith(watchdogTimeout: number): readonly string[] {
  const design = change(sbdOnLunDesign, { sbd: { watchdogTimeout }, 'san-array': { failoverSeconds: 30 } })();
  return engine.analyze(design).findings.flatMap(({ severity, ruleId }) => (severity === 'info' ? [] : ruleId));
}

test('a watchdog of 5 s on a multipath LUN gets a warning that one of 120 s does not', () => {
  const long = warningsWith(120);
  expect(warningsWith(5).filter((id) => !long.includes(id))).toEqual(['cluster/watchdog-shorter-than-path-failover']);
});

import { byStepOrder } from '#bundle/runbook/order.ts';
import { spawnSync } from '#tests/support/hostShell.ts';
import { expect, test } from 'vitest';
import { sbdDisklessDesign, sbdOnLunDesign } from '#tests/support/fencingDesigns.ts';
import { joinDeployments, type RunbookStep } from '#bundle/runbook/deployment.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { deploy } from './index.ts';

const stepsOf = (design: Design): readonly RunbookStep[] =>
  joinDeployments([deploy(engine.analyze(design).view)]).steps.filter(({ title }) => title.includes('SBD'));

test('no disk is reinitialized while SBD is running', () => {
  const [step] = stepsOf(sbdOnLunDesign()).filter(({ title }) => title.startsWith('Initialize '));
  const run = (running: number): string =>
    spawnSync(
      'bash',
      [
        '-c',
        `set -euo pipefail\nfail() { echo "FAULT $*"; exit 1; }\nsystemctl() { return ${running}; }\nBUNDLE=/nowhere\n${step?.run ?? ''}`,
      ],
      { encoding: 'utf8' },
    ).stdout;
  expect(run(0)).toMatch(/^FAULT .* cannot be initialized while SBD is running\. /);
  expect(run(1)).toBe('');
});

test('SBD runs before a configuration that relies on it is loaded, and is verified at the end', () => {
  for (const design of [sbdOnLunDesign(), sbdDisklessDesign()]) {
    const seen = stepsOf(design).filter(({ title }) => title === 'Check that SBD is running');
    expect(seen.map(({ phase, stage }) => [phase, stage])).toEqual([
      ['cluster', 'sbd-running'],
      ['verify', 'sbd-running'],
    ]);
    expect(byStepOrder(seen[0]!, { phase: 'cluster', stage: 'load-cib' })).toBeLessThan(0);
  }
});

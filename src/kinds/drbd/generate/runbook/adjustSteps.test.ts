import { byStepOrder } from '#bundle/runbook/order.ts';
import { expect, test } from 'vitest';
import { scratchHost } from '#tests/support/scratchHost.ts';
import { template } from '#tests/rules/designs.ts';
import { drbd84Design, tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { removeElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { deploy } from './index.ts';

function adjusts(design: Design): readonly RunbookStep[] {
  const { steps = [] } = deploy(engine.analyze(design).view);
  return steps.filter(({ run }) => run.includes('drbd_adjust_safely '));
}

test('every host of a resource takes over changes, after it was brought up', () => {
  const steps = adjusts(tieBreakerDesign());
  expect(steps.flatMap(({ hostIds }) => hostIds)).toEqual(['server-alice', 'server-bob', 'server-charlie']);
  for (const step of steps)
    expect([step.phase, byStepOrder(step, { phase: 'storage', stage: 'drbd-up' }) > 0]).toEqual(['storage', true]);
});

test('the dry run is shown without the secret, and read, before anything is changed', () => {
  const mock = `drbdadm() { if [ "$1" = -d ]; then echo "drbdsetup $verb --shared-secret=open sesame"; else echo "$*"; fi; }`;
  const adjust = (verb: string): string =>
    scratchHost(drbd84Design(), 'bob', mock).run(`verb=${verb}\n${adjusts(drbd84Design())[0].run}`).output;
  expect(adjust('net-options')).toBe('drbdsetup net-options --shared-secret=...\nadjust kolab\n');
  expect(adjust('detach')).toMatch(/^drbdsetup detach \S+\n.*cannot be applied while kolab is running.*\n$/);
});

test('a node id is asked for where DRBD has one', () => {
  expect(adjusts(tieBreakerDesign()).map(({ done }) => done)).toEqual(
    [0, 1, 2].map((id) => `drbd_is_adjusted r0 ${id}`),
  );
  for (const { done } of adjusts(drbd84Design())) expect(done).toBe('drbd_is_adjusted kolab');
});

test('two primaries are not disconnected: one is demoted first, by its manager or manually, and returns last', () => {
  const managed = template('drbd-dual-primary')();
  const wordsOf = (design: Design): string => {
    const [{ run } = { run: '' }] = adjusts(design);
    return run;
  };
  expect(wordsOf(managed)).toMatch(
    /crm_resource --ban --resource p_drbd_\S+-clone --node alice, .*' 'run crm_resource --clear --resource p_drbd_\S+-clone --node alice/,
  );
  const byHand = wordsOf(removeElements(engine.catalog, managed, ['cluster-kolab']));
  expect(byHand).toMatch(
    /unmount it, and run drbdadm secondary data' '.*UpToDate again, then run drbdadm primary data/,
  );
  expect(byHand).not.toContain('crm_');
});

test('roles are queried with the command of the DRBD version', () => {
  const mocks = `drbdadm() { echo Secondary/Primary; }\ndrbdsetup() { printf 'r0 role:Primary\\n  disk:UpToDate\\n  bob role:Secondary\\n'; }`;
  const { output } = scratchHost(drbd84Design(), 'bob', mocks).run('drbd_roles r0 8.4; drbd_roles r0 9');
  expect(output).toBe('Secondary\nPrimary\nPrimary\nSecondary\n');
});

import { byStepOrder } from '#bundle/runbook/order.ts';
import { execFileSync } from '#tests/support/hostShell.ts';
import { expect, test } from 'vitest';
import { template } from '#tests/rules/designs.ts';
import { drbd84Design, tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { removeElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { deploy } from './index.ts';

function adjusts(design: Design): readonly RunbookStep[] {
  const { steps = [] } = deploy(engine.analyze(design).view);
  return steps.filter(({ run }) => run.includes('drbdadm adjust '));
}

test('every host of a resource takes over changes, after it was brought up', () => {
  const steps = adjusts(tieBreakerDesign());
  expect(steps.flatMap(({ hostIds }) => hostIds)).toEqual(['server-alice', 'server-bob', 'server-charlie']);
  for (const step of steps)
    expect([step.phase, byStepOrder(step, { phase: 'storage', stage: 'drbd-up' }) > 0]).toEqual(['storage', true]);
});

test('the dry run is shown without the secret, and read, before anything is changed', () => {
  const [{ run } = { run: '' }] = adjusts(template('drbd-single-primary')());
  expect(run.indexOf('drbdadm -d adjust')).toBeLessThan(run.indexOf('drbdadm adjust'));
  const [shows = ''] = /^say .*\$changes.*$/m.exec(run) ?? [];
  const env = { ...process.env, changes: 'drbdsetup net-options --timeout=9 --shared-secret=open sesame\nnext' };
  expect(execFileSync('bash', ['-c', `say() { echo "$*"; }; ${shows}`], { env, encoding: 'utf8' })).toBe(
    'drbdsetup net-options --timeout=9 --shared-secret=...\nnext\n',
  );
  expect(run.trimEnd()).toMatch(/drbdadm adjust \S+$/);
});

test('a node id is asked for where DRBD has one', () => {
  expect(adjusts(tieBreakerDesign()).map(({ done = '' }) => /\$2 != "(\d);"/.exec(done)?.[1])).toEqual(['0', '1', '2']);
  for (const { done } of adjusts(drbd84Design())) expect(done).not.toContain('node-id');
});

test('two primaries are not disconnected: one is demoted first, by its manager or manually, and returns last', () => {
  const managed = template('drbd-dual-primary')();
  const wordsOf = (design: Design): string => {
    const [{ run } = { run: '' }] = adjusts(design);
    return / {4}fail '(data is primary .*)'/.exec(run)?.[1] ?? '';
  };
  expect(wordsOf(managed)).toMatch(
    /crm_resource --ban --resource p_drbd_\S+-clone --node alice, .*run this script.*--clear --resource p_drbd_\S+-clone --node alice/,
  );
  const byHand = wordsOf(removeElements(engine.catalog, managed, ['cluster-kolab']));
  expect(byHand).toMatch(
    /unmount it, and run drbdadm secondary data\. .*UpToDate again, then run drbdadm primary data/,
  );
  expect(byHand).not.toContain('crm_');
});

test('roles are queried with the command of the DRBD version', () => {
  for (const { run } of adjusts(tieBreakerDesign())) expect(run).toContain('roles=$(drbdsetup status r0)');
  for (const { run } of adjusts(drbd84Design())) expect(run).toContain('roles=$(drbdadm role kolab)');
});

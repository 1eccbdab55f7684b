import { spawnSync } from '#tests/support/hostShell.ts';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { clusterPlans } from '../config/clusterPlans.ts';
import { fenceTestDigest } from './fenceTestDigest.ts';
import { change, template } from '#tests/rules/designs.ts';
import { joinDeployments } from '#bundle/runbook/deployment.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { deploy } from './index.ts';

const pair = template('drbd-single-primary');

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-fence-'));
  mkdirSync(join(folder, 'mail'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** What the test of bob's fencing does on alice, in a cluster where all goes well. */
function fenceBob(design: Design): string {
  const { steps, library } = joinDeployments([deploy(engine.analyze(design).view)]);
  const step = steps.find(({ title }) => title === 'Fence bob from alice');
  const script = [
    'set -euo pipefail',
    ...library,
    'say() { echo "$*"; }',
    'wait_for() { true; }',
    'crm_node() { echo 2 bob member; }',
    'corosync-cmapctl() { echo "runtime.members.2.join_count (u32) = 1"; }',
    'stonith_admin() { echo "fenced $2"; }',
    `if {\n${step?.done ?? ''}\n} >/dev/null 2>&1; then echo done; else\n${step?.run ?? ''}\nfi`,
  ].join('\n');
  const env = { ...process.env, STATE: folder, DESIGN: 'mail' };
  const { stdout, stderr } = spawnSync('bash', ['-c', script], { env, encoding: 'utf8' });
  return `${stdout}${stderr}`.trim();
}

test('a member is fenced once, and once more when the device that does it has changed', () => {
  const changed = change(pair, { 'fence-bob': { ip: '10.3.1.99' } })();
  expect([pair(), pair(), changed, changed].map(fenceBob)).toEqual(['fenced bob', 'done', 'fenced bob', 'done']);
});

test('a marker that does not name the device is not accepted as a test result', () => {
  writeFileSync(join(folder, 'mail/fenced-bob'), '');
  expect(fenceBob(pair())).toBe('fenced bob');
});

test('another monitor timeout is no reason to repeat the test', () => {
  const { plan } = clusterPlans(engine.analyze(pair()).view)[0];
  const fences = plan.fences.map((one) => ({
    ...one,
    parameters: { ...one.parameters, pcmk_monitor_timeout: '999s' },
  }));
  expect(fenceTestDigest({ ...plan, fences }, 'bob')).toBe(fenceTestDigest(plan, 'bob'));
});

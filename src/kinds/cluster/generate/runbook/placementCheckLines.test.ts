import { spawnSync } from '#tests/support/hostShell.ts';
import { expect, test } from 'vitest';
import { template } from '#tests/rules/designs.ts';
import { tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { clusterPlans } from '../config/clusterPlans.ts';
import { clusterHosts } from './clusterHosts.ts';
import { pacemakerLibrary } from './library/index.ts';
import { placementCheckLines } from './placementCheckLines.ts';

/** The output of the placement checks when crm_resource(8) reports these locations. */
function look(
  named: Parameters<typeof template>[0] | Design,
  places: Readonly<Record<string, readonly string[]>>,
): string {
  const { view } = engine.analyze(typeof named === 'string' ? template(named)() : named);
  const plan = clusterPlans(view)[0]?.plan;
  if (!plan) throw new Error('no cluster');
  const resources = plan.units.flatMap((unit) => unit.resources).filter(({ id }) => id in places);
  const answers = Object.entries(places).map(
    ([id, hosts]) =>
      `'${id} --locate') printf 'resource ${id} is running on: %s\n' ${hosts.map((host) => `'${host}'`).join(' ')} ;;`,
  );
  const stopped = Object.entries(places).flatMap(([id, hosts]) =>
    hosts.length === 0 ? [`'${id} --locate') echo 'resource ${id} is NOT running' ;;`] : [],
  );
  const script = [
    'set -euo pipefail',
    'fail() { echo "FAULT $*"; exit 1; }',
    'caution() { echo "$*"; }',
    `crm_resource() { case "$2 $3" in\n${[...stopped, ...answers].join('\n')}\n'p_imap --meta') echo "\${ROLE:-}" ;;\n*) return 1 ;; esac; }`,
    ...pacemakerLibrary(true),
    ...placementCheckLines(plan, resources, clusterHosts(plan, view.index), view),
  ].join('\n');
  const { stdout, stderr } = spawnSync('bash', ['-c', script], {
    env: { ...process.env, ROLE: 'Stopped' },
    encoding: 'utf8',
  });
  return `${stdout}${stderr}`;
}

const AT_HOME = { p_drbd_kolab: ['alice Promoted', 'bob '], p_fs_kolab: ['alice'], p_ip_kolab: ['alice'] };

test('a resource on its preferred server passes', () => {
  expect(look('drbd-single-primary', AT_HOME)).toBe('');
});

test('a failover to another allowed member is reported once, and is not an error', () => {
  const moved = { p_drbd_kolab: ['alice', 'bob Master'], p_fs_kolab: ['bob'], p_ip_kolab: ['bob '] };
  expect(look('drbd-single-primary', moved)).toBe(
    'p_drbd_kolab is promoted on bob, but the design places it on alice. To move it back, run crm_resource --resource g_kolab --move --node alice, wait for the move, then run crm_resource --resource g_kolab --clear\n',
  );
});

test('a stopped resource is an error, and a held one reports what it is waiting for', () => {
  expect(look('drbd-single-primary', { ...AT_HOME, p_fs_kolab: [] })).toMatch(/^FAULT p_fs_kolab runs on no node/);
  expect(look('drbd-single-primary', { p_imap: [] })).toMatch(
    /^FAULT p_imap has target-role=Stopped\. It stays stopped until 70-clients/,
  );
});

test('nothing may run on a member that is not meant to', () => {
  expect(look('drbd-single-primary', { ...AT_HOME, p_ip_kolab: ['mallory'] })).toMatch(
    /^FAULT p_ip_kolab runs on mallory, which the design does not allow/,
  );
});

test('a diskless tie-breaker runs DRBD and is never promoted', () => {
  const promoted = (host: string): readonly string[] =>
    ['alice', 'bob', 'charlie'].map((name) => (name === host ? `${name} Promoted` : name));
  const design = tieBreakerDesign();
  expect(look(design, { p_drbd_r0: promoted('alice') })).toBe('');
  expect(look(design, { p_drbd_r0: promoted('charlie') })).toMatch(/^FAULT p_drbd_r0 is promoted on charlie/);
});

test('a resource without a promoted instance fails, and dual-primary must be promoted on both', () => {
  expect(look('drbd-single-primary', { p_drbd_kolab: ['alice', 'bob'] })).toMatch(/is promoted on no node/);
  expect(look('drbd-dual-primary', { p_drbd_data: ['alice Promoted', 'bob Promoted'] })).toBe('');
  expect(look('drbd-dual-primary', { p_drbd_data: ['alice', 'bob Promoted'] })).toMatch(
    /^FAULT p_drbd_data is promoted on bob but not on alice/,
  );
});

import { spawnSync } from '#tests/support/hostShell.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { template } from '#tests/rules/designs.ts';
import { engine } from '#engine/engine.ts';
import { clusterPlans } from '../config/clusterPlans.ts';
import library from './library/cib.sh?raw';
import { loadSteps } from './loadSteps.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-cib-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

const IP = '<primitive id="p_ip" class="ocf" type="IPaddr2"/>';
const meta = (name: string, value: string): string =>
  `<primitive id="p_ip" class="ocf" type="IPaddr2">\n<nvpair id="p_ip-meta_attributes-${name}" name="${name}" value="${value}"/>\n</primitive>`;

/** The output when the second configuration replaces the first. It ends in `replaced` if that is allowed. */
function replace(now: string, next: string): string {
  writeFileSync(join(folder, 'now'), `${now}\n`);
  writeFileSync(join(folder, 'next'), `${next}\n`);
  const script = [
    'set -euo pipefail',
    'confirm() { [ "${CONFIRM:-}" = "$1" ] || { echo "CONFIRM=$1: $2"; exit 1; }; }',
    'say() { echo "$*"; }',
    'cibadmin() { cat "${CIB_file:-now}"; }',
    library,
    'CIB_DRAFT=next review_cib cib',
    'echo replaced',
  ].join('\n');
  return spawnSync('bash', ['-c', script], { cwd: folder, encoding: 'utf8' }).stdout;
}

test.each([
  ['a resource', '<primitive id="p_mine" class="ocf" type="Dummy"/>', 'p_mine'],
  ['a ban', '<rsc_location id="cli-ban-p_ip" rsc="p_ip" node="bob" score="-INFINITY"/>', 'cli-ban-p_ip'],
  ['a fencing level', '<fencing-level id="fl-bob-2" index="2" target="bob" devices="pdu"/>', 'fl-bob-2'],
  ['a member in standby', '<nvpair id="nodes-1-standby" name="standby" value="on"/>', 'nodes-1-standby'],
  [
    'a member in maintenance',
    '<nvpair id="nodes-1-maintenance" name="maintenance" value="true"/>',
    'nodes-1-maintenance',
  ],
])('%s that the bundle does not have requires confirmation', (_, line, id) => {
  expect(replace(`${IP}\n${line}`, IP)).toMatch(
    new RegExp(`CONFIRM=cib: Removes ${id} from the running configuration`),
  );
  expect(replace(`${IP}\n${line}`, `${IP}\n${line}`)).toMatch(/replaced\n$/);
});

test.each([
  ['is-managed', 'false'],
  ['target-role', 'Stopped'],
  ['target-role', 'Unpromoted'],
  ['target-role', 'Slave'],
  ['target-role', 'Started'],
])('%s=%s set manually on a resource is not lost silently', (name, value) => {
  expect(replace(meta(name, value), IP)).toContain(`CONFIRM=cib: Removes p_ip-meta_attributes-${name} from`);
  expect(replace(meta(name, value), meta(name, value))).toMatch(/replaced\n$/);
});

test('changed values are shown without secrets, and need no confirmation', () => {
  const said = replace(meta('community', 'word'), meta('community', 'other'));
  expect(said).not.toMatch(/word|other/);
  expect(replace(meta('failure-timeout', '60'), IP)).toMatch(/< .*failure-timeout[^]*replaced\n$/);
});

test('nothing is asked the first time', () => {
  expect(replace('<resources/>', IP)).toBe('replaced\n');
});

test('it is compared with what the runbook itself holds in place', () => {
  const { view } = engine.analyze(template('drbd-single-primary')());
  const [placed] = clusterPlans(view);
  const [load] = placed ? loadSteps(placed, view) : [];
  expect(load?.run).toMatch(/keep_stopped p_imap[^]*\nload_cib /);
  expect(library).toMatch(/^load_cib.*\n +review_cib .*\n +cibadmin --replace/m);
});

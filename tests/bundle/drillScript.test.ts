import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '../support/runbookText.ts';
import { bundleDesign } from '../../src/api/bundleDesign.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { scratchHost } from '../support/scratchHost.ts';

const SCRIPT = '90-failover-drill.sh';

/** Time passes quickly, except while a write that can succeed is under way. */
const MOCKS = `PATH=$PWD/bin:$PATH
start_phase() { PHASE=$2; }
sleep() { if [ -z "\${writer:-}" ] || [ -e blocked ]; then SECONDS=$((SECONDS + 100)); else command sleep 0.05; fi; }
findmnt() { [ -e mounted ]; }
systemctl() { [ ! -e "dead-$3" ]; }`;

/** Every resource is in the state of the file `state`: a node, then further attributes. */
const CRM_MON = `#!/bin/bash
read -r node more <state
for name in alice bob; do echo "<node name=\\"$name\\" id=\\"1\\" online=\\"true\\" standby=\\"false\\" pending=\\"false\\"/>"; done
for id in $(<ids); do
  echo "<resource id=\\"$id\\" role=\\"Started\\" failed=\\"false\\" $more>"
  echo "<node name=\\"$node\\" id=\\"1\\"/>"
  echo '</resource>'
done`;

/** Runs the script on a host of a DRBD pair whose services are on alice. `fencing` is what the fence device brings about. */
function drill({ on = 'bob', args = '', confirm = 'alice', verify = 'true', fencing = 'echo bob >state', more = '' }) {
  const host = scratchHost(templateDesign('drbd-single-primary'), on, MOCKS);
  const script = host
    .script(SCRIPT)
    .replace(/^\. .*/m, () => more)
    .replaceAll('/srv/kolab', 'data');
  host.put('script', script);
  host.put('ids', /choose_target (p_.*)/.exec(unwrapped(script))[1]);
  host.put('state', 'alice\n');
  host.put('data/.keep', '');
  host.put('bin/timeout', '#!/bin/sh\n[ ! -e closed ]');
  host.put('bin/crm_mon', CRM_MON);
  host.put('bin/stonith_admin', `#!/bin/bash\necho "$*" >fenced; touch mounted; ${fencing}`);
  host.put('runbook/80-verify.sh', `#!/bin/bash\n${verify}`);
  const result = host.run(`CONFIRM=${confirm}\nset -- ${args}\n. ./script`);
  return { ...result, isFenced: existsSync(join(host.root, 'fenced')), files: readdirSync(join(host.root, 'data')) };
}

describe('the script of the first failover drill', () => {
  test('fences the active node, and reports the write of the survivor', () => {
    const { status, output, isFenced, files } = drill({});
    expect([status, isFenced, files]).toEqual([0, true, ['.keep']]);
    expect(output).toMatch(/fencing alice[^]*p_imap runs on bob[^]*bob writes to its storage/);
  });

  test.each([
    ['without confirmation', { confirm: '' }, 'CONFIRM=alice'],
    ['with the confirmation of another node', { confirm: 'bob' }, 'CONFIRM=alice'],
    ['on the active node', { on: 'alice' }, 'Run this script on a standby node'],
    ['on the named node', { args: 'bob', confirm: 'bob' }, 'cannot fence itself'],
    ['with an unknown node', { args: 'carol', confirm: 'carol' }, 'carol runs no resource'],
    ['with an unknown option', { args: '--force' }, 'specify one node'],
    ['while the verification fails', { verify: 'echo not in sync; false' }, 'not in sync'],
  ])('fences nothing %s', (_, options, text) => {
    expect(drill(options)).toMatchObject({ status: 1, isFenced: false, output: expect.stringContaining(text) });
  });

  test.each([
    ['the device fails', { fencing: 'false' }, 'alice was not fenced'],
    ['nothing moves', { fencing: 'true' }, 'does not fail over'],
    ['a start never ends', { fencing: `echo 'bob pending="Starting"' >state` }, 'does not fail over'],
    ['a service stops after its start', { more: 'touch dead-mariadb' }, 'mariadb has started on bob, but is no longer'],
    ['a service accepts no connections', { more: 'touch closed' }, 'accepts no connections'],
    ['a write fails', { more: 'write_test_file() { false; }' }, 'cannot write a file to data'],
    [
      'a write blocks',
      { more: 'touch blocked; write_test_file() { tail --pid=$$ -f /dev/null; }' },
      'has blocked for 300 s',
    ],
  ])('fails if %s', (_, options, text) => {
    expect(drill(options)).toMatchObject({ status: 1, output: expect.stringContaining(text) });
  });

  test('claims no write if a third node takes over', () => {
    const { status, output } = drill({ fencing: 'echo carol >state; rm mounted' });
    expect(status).toBe(0);
    expect(output).toMatch(/resources moved to carol.*--check[^]*no write was tested/);
  });

  test('--check only writes', () => {
    const result = drill({ on: 'alice', args: '--check', confirm: '', more: 'touch mounted' });
    expect(result).toMatchObject({ status: 0, isFenced: false, output: expect.stringContaining('alice writes') });
  });
});

describe('the README of a bundle', () => {
  const readme = async (design) => (await bundleDesign(design)).find(({ path }) => path === 'README.md').content;

  test('lists the script as a procedure, not as a step of the deployment', async () => {
    const text = await readme(templateDesign('drbd-single-primary'));
    expect(text).toContain(`\n- \`runbook/${SCRIPT}\`: First failover drill\n`);
    expect(text).not.toMatch(/^\d+\. .*90-failover/m);
  });

  test.each([
    ['debian-13', '- DRBD 8.4 single-primary: deployed and failed over on virtual machines with Debian 13'],
    ['ubuntu-24.04', '- DRBD 8.4 single-primary: **not tested on booted hosts with Ubuntu 24.04'],
  ])('says whether its storage type was booted on %s', async (targetOs, line) => {
    expect(await readme({ ...templateDesign('drbd-single-primary'), targetOs })).toContain(line);
  });

  test('names only the manual drill for a cluster that does not fence', async () => {
    const text = await readme(reactorTieBreakerDesign());
    expect(text).toContain('Test that with `runbook/90-failover-drill.md`');
    expect(text).not.toContain(SCRIPT);
  });
});

import { describe, expect, test } from 'vitest';
import { templateDesign } from '../support/drbdVariants.ts';
import { scratchHost, type ScratchHost } from '../support/scratchHost.ts';

const design = templateDesign('drbd-single-primary');

/** Each sleep takes 10 s of the script's clock. */
const MOCKS = `PATH=$PWD/bin:$PATH
echo 0 >clock
sleep() { SECONDS=$((SECONDS + 10)); echo $(($(<clock) + 10)) >clock; }`;

const node = (name: string, online: string): string =>
  `echo "<node name=\\"${name}\\" id=\\"1\\" online=\\"${online}\\" standby=\\"false\\" pending=\\"false\\"/>"`;

/** bob after a boot: a Corosync member at once, online after 30 s, with a registered device after `registered` s. */
function bootedHost(registered: number, responds: boolean): ScratchHost {
  const host = scratchHost(design, 'bob', MOCKS);
  host.put('bin/crm_node', '#!/bin/sh\nprintf "1 alice member\\n2 bob member\\n"\n');
  host.put(
    'bin/crm_mon',
    `#!/bin/bash\n${node('alice', 'true')}\n${node('bob', '$([ "$(<clock)" -ge 30 ] && echo true || echo false)')}\n`,
  );
  host.put(
    'bin/stonith_admin',
    `#!/bin/bash
[ "$(<clock)" -ge ${registered} ] || exit 1
if [ "$1" = --list-registered ]; then echo fence_alice; else ${responds}; fi\n`,
  );
  return host;
}

describe('the fencing test on a node that has just booted', () => {
  test('waits until Pacemaker has the node online', () => {
    const host = bootedHost(0, true);
    const { status, output } = host.run(`${host.steps('50-fencing-test.sh', /are online/)}\necho "after $(<clock) s"`);
    expect([status, output]).toEqual([0, expect.stringContaining('after 30 s')]);
  });

  test.each([
    ['waits for a late registration', 200, true, 0, 'for Pacemaker to register the fence device fence_alice'],
    ['reports a missing registration as such', 9999, true, 1, 'Pacemaker has not registered fence_alice'],
    ['blames the credentials only for a registered device', 0, false, 1, 'Check its address, username and password'],
  ])('%s', (_, registered, responds, status, text) => {
    const host = bootedHost(registered, responds);
    const result = host.run(host.steps('50-fencing-test.sh', /status of the fence device/));
    expect(result).toEqual({ status, output: expect.stringContaining(text) as string });
    expect(result.output.includes('password')).toBe(!responds);
  });
});

test.each([
  ['accepts a node that has rebooted and rejoined before the device reported success', 2, 0],
  ['fails if the node never left', 1, 1],
])('the fencing test %s', (_, joinCount, status) => {
  const host = bootedHost(0, true);
  host.put('joins', '1');
  host.put(
    'bin/corosync-cmapctl',
    '#!/bin/bash\nfor id in 1 2; do echo "runtime.members.$id.join_count (u32) = $(<joins)"; done\n',
  );
  host.put('bin/stonith_admin', `#!/bin/sh\necho ${joinCount} >joins\n`);
  host.put('bin/crm_attribute', '#!/bin/sh\n');
  const state = 'HOST=alice STATE=$PWD DESIGN=. CONFIRM=bob';
  const result = host.run(`${state}\n${host.steps('50-fencing-test.sh', /Fence bob/)}`);
  expect(result.status, result.output).toBe(status);
  expect(result.output.includes('bob is still in the cluster')).toBe(status === 1);
});

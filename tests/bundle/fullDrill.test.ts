import { expect, test } from 'vitest';
import { tieBreakerDesign } from '../support/drbdVariants.ts';
import { unwrapped } from '../support/runbookText.ts';
import { scratchHost } from '../support/scratchHost.ts';

/**
 * A cluster in files. Time passes only while the drill waits, and each wait acknowledges a record unless the function `frozen` succeeds.
 * The writers themselves run in the lab.
 */
const CLUSTER = `unset SECONDS
SECONDS=0
touch standby stored failures boot-{alice,bob,charlie}
for node in alice bob charlie; do echo "first-$node" >"boot-$node"; done
frozen() { false; }
on_standby() { :; }
sleep() {
  [ "$BASHPID" = $$ ] || exit
  SECONDS=$((SECONDS + 100))
  frozen || { echo "$SECONDS bob r$SECONDS" >>"$DRILL_WORK/1" && echo "r$SECONDS" >>stored; }
}
tar() { :; }
log_in() { :; }
remote() { case $2 in bash) [ ! -e broken ] ;; cat) cat "boot-$1" ;; *) "\${@:2}" ;; esac; }
append_records() { :; }
stored_records() { cat stored; }
have_joined() { :; }
crm_resource() { :; }
stonith_admin() { echo "fenced $2"; echo "second-$2" >"boot-$2"; }
crm_attribute() { if [ "$5" = --update ]; then echo "$2" >standby; on_standby "$2"; else : >standby; fi; }
active() { [ "$(<standby)" = alice ] && echo bob || echo alice; }
crm_mon() {
  printf "<resource id=\\"%s\\" role=\\"Started\\" failed=\\"false\\">\\n<node name=\\"$(active)\\"/>\\n</resource>\\n" $IDS
  cat failures
}`;

function drill(fault = '', args = '--full') {
  const host = scratchHost(tieBreakerDesign(), 'desk', CLUSTER);
  const script = host.script('90-failover-drill.sh').replace(/^\. .*/m, '');
  const [, ids] = /drill_node standby .*? (p_.*)/.exec(unwrapped(script));
  const result = host.run(`CONFIRM=full-drill IDS='${ids}'\n${fault}\nset -- ${args}\n${script}`);
  return { ...result, standby: host.run('cat standby').output };
}

const NODES = ['alice', 'bob', 'charlie'];
const STEPS = [...NODES.map((node) => `Put ${node} in standby`), ...NODES.map((node) => `Fence ${node}`)];

test('the full drill takes each node out twice, and ends with a table', () => {
  const { status, output } = drill();
  expect(status, output).toBe(0);
  expect([...output.matchAll(/^\| (.*?) \| Resources /gm)].map(([, step]) => step)).toEqual(STEPS);
  expect(output).toMatch(/\| Fence alice \| Resources \| run without alice \| run on bob, .* passed \|/);
  expect(output).toMatch(
    /\| Return charlie \| Records in \S+ \| none lost \| 0 of 13 lost.*\n\nThe full drill has passed/,
  );
});

const FAILED_STOP = `echo '<failure op_key="p_nfs_stop_0" node="alice" task="stop" call="9"/>' >failures`;

test.each([
  ['Fence charlie', 'none for 300 s', 'frozen() { [ "$(<standby)" = charlie ] && grep -q second boot-charlie; }'],
  ['Put alice in standby', 'p_nfs_stop_0 has failed on alice', `on_standby() { ${FAILED_STOP}; }`],
  ['Put alice in standby', 'Unplanned reboots | none | alice', 'on_standby() { echo reset >boot-alice; }'],
  ['Put alice in standby', 'is still on alice', 'active() { echo alice; }'],
  ['Put alice in standby', 'p_drbd_r0 is not running', 'IDS=other'],
  ['Put alice in standby', '1 of 2 lost', 'on_standby() { : >stored; }'],
  ['Return alice', 'still fails after 1800 s', 'on_standby() { touch broken; }'],
  ['Return alice', 'Reboot of alice | yes | no', 'stonith_admin() { :; }'],
  ['Verify the deployment', '80-verify.sh on alice', 'touch broken'],
])('it fails in the step "%s" with "%s", and leaves no node in standby', (step, observed, fault) => {
  const { status, output, standby } = drill(fault);
  expect([status, standby]).toEqual([1, '']);
  expect(output.match(/.*FAILED.*/g)).toEqual([expect.stringContaining(observed)]);
  expect(output).toContain(`has failed in the step "${step}"`);
});

test.each([
  ['CONFIRM=alice', 'CONFIRM=full-drill'],
  ['HOST=bob', 'outside the cluster'],
  ['log_in() { false; }', 'cannot copy the runbook to alice'],
])('it does not start with %s', (fault, text) => {
  const { status, output } = drill(fault);
  expect([status, output.includes(text), output.includes('- Put')]).toEqual([1, true, false]);
});

test('a dry run lists the steps, and logs in nowhere', () => {
  const { status, output } = drill('CONFIRM=; unset -f remote log_in', '--dry-run --full');
  expect([status, output.match(/(?<=^- ).*/gm).slice(2)]).toEqual([0, STEPS]);
});

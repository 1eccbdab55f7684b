import { describe, expect, test } from 'vitest';
import { templateDesign } from '../support/drbdVariants.ts';
import { scratchHost, type ShellResult } from '../support/scratchHost.ts';

const design = templateDesign('drbd-single-primary');

/** Each call of crm_resource --wait is one round of 15 s; the cluster has settled when there is no further round. */
const MOCKS = `echo 0 >round
timeout() { shift && "$@"; }
crm_attribute() { echo true; }
crm_mon() { cat "failures/$(<round)"; }
crm_resource() {
  echo $(($(<round) + 1)) >round
  [ -e "failures/$(($(<round) + 1))" ] || return 0
  printf 'Pending actions:\\n\\tAction 7: p_imap_start_0\\ton alice\\n' >&2
  return 124
}`;

function failure(task: string, call: number): string {
  const key = `p_imap_${task}_${task === 'monitor' ? 30_000 : 0}`;
  return `<failure op_key="${key}" node="alice" exitstatus="error" call="${call}" last-rc-change="2026-01-01 10:00:00" task="${task}"/>`;
}

/** Runs the wait of step 70; `rounds` has the failures before the wait and after each round. */
function settle(rounds: readonly string[], mocks = ''): ShellResult {
  const host = scratchHost(design, 'bob', `${MOCKS}\n${mocks}`);
  rounds.forEach((failures, at) => {
    host.put(`failures/${at}`, `${failures}\n`);
  });
  return host.run('settle\necho "settled after $(<round)"');
}

describe('the wait for the cluster', () => {
  test('reports the pending actions', () => {
    const { status, output } = settle(['', '', '']);
    expect(status).toBe(0);
    expect(output).toMatch(/waiting up to 900 s[^]*still waiting.*\n +p_imap_start_0\ton alice\nsettled after 2/);
  });

  test('ends on a failed start', () => {
    const { status, output } = settle(['', failure('start', 5), '', '']);
    expect([status, output]).toEqual([1, expect.stringContaining('p_imap_start_0 failed on alice: read journalctl')]);
    expect(output).not.toContain('still waiting');
  });

  test('ends when a service dies again and again', () => {
    const { status, output } = settle(['', failure('monitor', 5), failure('monitor', 9), '', '']);
    expect([status, output]).toEqual([1, expect.stringContaining('p_imap_monitor_30000 failed on alice: read')]);
  });

  test.each([
    ['a failure from before', [failure('start', 5), failure('start', 5), failure('start', 5)]],
    ['one failed monitor', ['', failure('monitor', 5), failure('monitor', 5)]],
  ])('goes on after %s', (_, rounds) => {
    expect(settle(rounds)).toEqual({ status: 0, output: expect.stringContaining('settled after 2') as string });
  });

  test('ends if Pacemaker does not answer', () => {
    const { status, output } = settle([''], 'crm_resource() { echo "not connected" && return 102; }');
    expect([status, output]).toEqual([1, expect.stringContaining('cannot wait for the cluster: not connected')]);
  });
});

test('a wait reports what it waits for, and is silent if there is nothing to wait for', () => {
  const host = scratchHost(design, 'bob', 'sleep() { : >ready; }');
  const wait = "wait_for 60 '[ -e ready ]' 'the disk'";
  expect(host.run(wait).output).toMatch(/^ {2}waiting up to \d+ s for the disk\n$/);
  expect(host.run(wait)).toEqual({ status: 0, output: '' });
});

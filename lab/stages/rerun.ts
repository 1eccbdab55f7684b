import type { Guest } from '../hosts/guest.ts';
import { phasesOf, runPhase } from './runbook.ts';
import type { Lab, Report } from './stage.ts';

/** Lists the files in /etc with their times, the running services with the id of their start, mounts and the CIB. */
const HOST_STATE = `set -e
find /etc ! -type d ! -path '/etc/lvm/*/*' -printf '%p %l %m %u %s %T@\\n'
find /run/systemd/units -name 'invocation:*.service' ! -name '*systemd-time*' -printf '%f %l\\n'
findmnt --real --noheadings --list
! command -v cibadmin >/dev/null || cibadmin --query --scope configuration`;

/** Runs all scripts again without confirming anything, and checks that the hosts are unchanged. */
export async function rerunRunbook(lab: Lab, report: Report): Promise<void> {
  const before = await Promise.all(lab.guests.map(stateOf));
  for (const phase of phasesOf(lab.folder)) await runPhase(lab, phase, '');
  const after = await Promise.all(lab.guests.map(stateOf));
  const checks = lab.guests.map(({ name }, at) => {
    const [old = [], now = []] = [before[at], after[at]];
    const changed = [...old.filter((line) => !now.includes(line)), ...now.filter((line) => !old.includes(line))];
    return { subject: `Changes on ${name}`, expected: 'none', observed: changed.join('; ') || 'none' };
  });
  report({ title: 'Second run of the runbook', checks });
}

async function stateOf(guest: Guest): Promise<readonly string[]> {
  return (await guest.run(HOST_STATE)).split('\n');
}

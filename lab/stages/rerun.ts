import { PHASES, type Phase } from '../../src/bundle/runbook/phases.ts';
import type { Guest } from '../hosts/guest.ts';
import { confirmations, phasesOf, runPhase, runScript } from './runbook.ts';
import type { Check, Lab, Report } from './stage.ts';

/** Lists the files in /etc with their times, the running services with the id of their start, mounts and the CIB. */
const HOST_STATE = `set -e
find /etc ! -type d ! -path '/etc/lvm/*/*' -printf '%p %l %m %u %s %T@\\n'
find /run/systemd/units -name 'invocation:*.service' ! -name '*systemd-time*' -printf '%f %l\\n'
findmnt --real --noheadings --list
! pgrep -x pacemakerd >/dev/null || cibadmin --query --scope configuration`;

/** Runs all scripts again without confirming anything, and checks that the hosts are unchanged. */
export async function rerunRunbook(lab: Lab, report: Report): Promise<void> {
  const checks = await changesBy(lab, HOST_STATE, async () => {
    for (const phase of phasesOf(lab.folder)) await runPhase(lab, phase, '');
  });
  report({ title: 'Second run of the runbook', checks });
}

/** Also the records of the runbook, the packages, the storage modules and the signatures on the disks. */
const WHOLE_STATE = `${HOST_STATE}
find /var/lib/quorate /var/lib/dpkg/status /srv /root /opt -xdev -printf '%p %m %s %T@\\n' -path '/srv/*' -prune 2>/dev/null || true
ls -d /var/lib/* /var/spool/* /sys/block/*
grep -Eo '^(drbd|dlm|nfs|dm_multipath)\\w*' /proc/modules || true
blkid --cache-file /dev/null /dev/vd* /dev/dm-* || true`;

/** Runs a script with --dry-run and with every confirmation, and checks that the hosts are unchanged. */
export async function checkDryRun(lab: Lab, phase: Phase, report: Report): Promise<void> {
  const { file } = PHASES[phase];
  const checks = await changesBy(lab, WHOLE_STATE, () =>
    Promise.all(lab.guests.map((guest) => runScript(guest, `${file} --dry-run`, confirmations(lab, [phase])))),
  );
  report({ title: `Dry run of ${file}`, checks });
}

async function changesBy(lab: Lab, command: string, action: () => Promise<unknown>): Promise<readonly Check[]> {
  const stateOf = async (guest: Guest): Promise<readonly string[]> => (await guest.run(command)).split('\n');
  const before = await Promise.all(lab.guests.map(stateOf));
  await action();
  const after = await Promise.all(lab.guests.map(stateOf));
  return lab.guests.map(({ name }, at) => {
    const [old = [], now = []] = [before[at], after[at]];
    const changed = [...old.filter((line) => !now.includes(line)), ...now.filter((line) => !old.includes(line))];
    return { subject: `Changes on ${name}`, expected: 'none', observed: changed.join('; ') || 'none' };
  });
}

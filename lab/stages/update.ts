import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { quoteShell } from '../../src/formats/shell.ts';
import { LEAVE_COMMANDS, REJOIN_COMMANDS } from '../../src/kinds/cluster/generate/runbook/rollingUpdate.ts';
import { maskCommands } from '../../src/kinds/common/generate/runbook/maskedUnits.ts';
import { dataMountOf, workloadOf } from '../../src/kinds/common/index.ts';
import type { Guest } from '../hosts/guest.ts';
import { ensurePackageFiles } from '../hosts/packageFiles.ts';
import { planUpdate } from '../plan/updatePlan.ts';
import { outputOf, progress, waitFor, type RunResult } from '../support/system.ts';
import { runScript } from './runbook.ts';
import { guestOf, type Check, type Lab } from './stage.ts';

const VERIFY_SECONDS = 300;

/** No policy keeps the scripts of the packages from starting their services. */
const REINSTALL = `cd "$(mktemp -d)" && tar --extract --touch &&
DEBIAN_FRONTEND=noninteractive dpkg --force-confold --install ./*.deb </dev/null`;

/** Follows 91-rolling-update.md on the standby server. The update reinstalls the packages of the services. */
export async function updateStandby(lab: Lab): Promise<readonly Check[]> {
  const guest = guestOf(lab, planUpdate(lab.plan).serverId);
  const runOnNode = async (commands: readonly string[]): Promise<void> => {
    for (const command of guest.plan.isClusterNode ? commands : []) await guest.run(command);
  };
  const mask = maskCommands(lab.plan.analysis.view).get(guest.plan.id);
  await runOnNode([...LEAVE_COMMANDS, ...(mask === undefined ? [] : [mask])]);
  if (lab.plan.switchover) await guest.run('drbdadm down all');
  const result = await reinstallPackages(lab);
  outputOf(result, `Reinstalling the packages on ${guest.name}`);
  const checks = [
    { subject: 'Reinstalled packages', observed: String(result.stdout.match(/^Setting up /gm)?.length ?? 0) },
    ...(await startChecks(lab, guest)),
  ];
  progress(`    Rebooting ${guest.name}`);
  await guest.reboot();
  if (guest.plan.isClusterNode) {
    const isStandby = `crm_mon -1 | grep -F ${quoteShell(`Node ${guest.name}: standby`)}`;
    await waitFor(`${guest.name} to rejoin`, 600, async () => (await guest.attempt(isStandby, { seconds: 60 })).ok);
  }
  await runOnNode(REJOIN_COMMANDS);
  // The procedure repeats the verification until the replicas have reconnected and are in sync.
  const deadline = Date.now() + VERIFY_SECONDS * 1000;
  await waitFor(`${guest.name} to pass the verification`, 2 * VERIFY_SECONDS, () =>
    runScript(guest, 'verify', '').then(
      () => true,
      (error: unknown) => {
        if (Date.now() > deadline) throw error;
        return false;
      },
    ),
  );
  return checks;
}

export async function reinstallPackages(lab: Lab): Promise<RunResult> {
  const { serverId, packages } = planUpdate(lab.plan);
  const guest = guestOf(lab, serverId);
  progress(`    Reinstalling ${packages.join(', ')} on ${guest.name}`);
  const input = await readFile(await ensurePackageFiles(guest.image, packages));
  return guest.attempt(REINSTALL, { input, seconds: 1800, log: join(guest.folder, 'update.log') });
}

/** No package has started a service, and each refuses an explicit start. */
async function startChecks({ plan }: Lab, guest: Guest): Promise<readonly Check[]> {
  const { index, design } = plan.analysis;
  const checks: Check[] = [];
  for (const service of planUpdate(plan).services) {
    const { daemon } = workloadOf(service, design.targetOs);
    if (daemon === undefined) continue;
    const mount = dataMountOf(service, guest.plan.id, index);
    const succeeds = async (verb: string): Promise<boolean> =>
      (await guest.attempt(`systemctl ${verb} ${quoteShell(daemon)}`, { seconds: 300 })).ok;
    const observed = (await succeeds('is-active')) ? 'running' : 'stopped';
    checks.push({ subject: `${daemon} after the update`, expected: 'stopped', observed });
    if (!mount) continue;
    await succeeds('start');
    const outcome = (await succeeds('is-active')) ? 'started' : 'refused';
    checks.push({ subject: `Start of ${daemon} on the standby`, expected: 'refused', observed: outcome });
  }
  return checks;
}

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { quoteShell } from '../../src/formats/shell.ts';
import { REJOIN_COMMANDS } from '../../src/kinds/cluster/generate/runbook/rollingUpdate.ts';
import { dataMountOf, workloadOf } from '../../src/kinds/common/index.ts';
import type { Guest } from '../hosts/guest.ts';
import { ensurePackageFiles } from '../hosts/packageFiles.ts';
import type { UpdatePlan } from '../plan/updatePlan.ts';
import { outputOf, progress, waitFor, type RunResult } from '../support/system.ts';
import { list } from './probes.ts';
import { awaitVerification } from './runbook.ts';
import { guestOf, type Check, type Lab } from './stage.ts';

const LEAVE_SECONDS = 1200;

/** No policy keeps the scripts of the packages from starting their services. */
const REINSTALL = `cd "$(mktemp -d)" && tar --extract --touch &&
DEBIAN_FRONTEND=noninteractive dpkg --force-confold --install ./*.deb </dev/null`;

/** Follows 91-rolling-update.md on one server. The update reinstalls the packages of its services. */
export async function updateHost(lab: Lab, update: UpdatePlan): Promise<readonly Check[]> {
  const guest = guestOf(lab, update.serverId);
  for (const command of update.leave) await guest.run(command, { seconds: LEAVE_SECONDS });
  const mounted = (await guest.run('findmnt --list --noheadings --output TARGET')).split('\n');
  const result = await reinstallPackages(lab, update);
  outputOf(result, `Reinstalling the packages on ${guest.name}`);
  const exposed = update.unmounted.filter((directory) => mounted.includes(directory));
  const checks = [
    { subject: 'Reinstalled packages', observed: String(result.stdout.match(/^Setting up /gm)?.length ?? 0) },
    { subject: 'Data directories that stayed mounted', expected: 'none', observed: list(exposed) },
    ...(await startChecks(lab, guest, update)),
  ];
  progress(`    Rebooting ${guest.name}`);
  await guest.reboot();
  if (guest.plan.isClusterNode) {
    const isStandby = `crm_mon -1 | grep -F ${quoteShell(`Node ${guest.name}: standby`)}`;
    await waitFor(`${guest.name} to rejoin`, 600, async () => (await guest.attempt(isStandby, { seconds: 60 })).ok);
  }
  for (const command of guest.plan.isClusterNode ? REJOIN_COMMANDS : []) await guest.run(command);
  await awaitVerification(guest);
  return checks;
}

async function reinstallPackages(lab: Lab, { serverId, packages }: UpdatePlan): Promise<RunResult> {
  const guest = guestOf(lab, serverId);
  progress(`    Reinstalling ${packages.join(', ')} on ${guest.name}`);
  const input = await readFile(await ensurePackageFiles(guest.image, packages));
  return guest.attempt(REINSTALL, { input, seconds: 1800, log: join(guest.folder, 'update.log') });
}

/** No package has started a service, and each refuses an explicit start. */
async function startChecks({ plan }: Lab, guest: Guest, { services }: UpdatePlan): Promise<readonly Check[]> {
  const { index, design } = plan.analysis;
  const checks: Check[] = [];
  for (const service of services) {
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

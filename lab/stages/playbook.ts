import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PHASE_NAMES, PHASES } from '../../src/bundle/runbook/phases.ts';
import { DEVICE_PASSWORD } from '../devices/startDevices.ts';
import { attempt, outputOf, progress, type RunResult } from '../support/system.ts';
import { confirmations, runPhase } from './runbook.ts';
import { configureServices } from './serviceData.ts';
import type { Lab } from './stage.ts';

const PLAYBOOK_SECONDS = 3600;

/** Deploys as the playbook describes: run it until it stops at the fencing test, run that script, and run it again. */
export async function deployWithPlaybook(lab: Lab): Promise<void> {
  const given = lab.plan.deployment.secrets.filter(({ origin }) => origin.type === 'given');
  const vault = { quorate_vault: Object.fromEntries(given.map(({ name }) => [name, DEVICE_PASSWORD])) };
  const variables = join(lab.folder, 'bundle/ansible/group_vars/quorate');
  await mkdir(variables, { recursive: true });
  await writeFile(join(variables, 'vault.yml'), JSON.stringify(vault));
  let result = await runPlaybook(lab);
  if (!result.ok && result.output.includes(`The playbook does not run ${PHASES.fencing.file}`)) {
    await runPhase(lab, 'fencing');
    await configureServices(lab);
    result = await runPlaybook(lab);
  }
  outputOf(result, 'ansible-playbook');
}

function runPlaybook(lab: Lab): Promise<RunResult> {
  const confirm = JSON.stringify({ quorate_confirm: confirmations(lab, PHASE_NAMES) });
  return attempt(['ansible-playbook', 'site.yml', '--user', 'root', '--extra-vars', confirm], {
    cwd: join(lab.folder, 'bundle/ansible'),
    env: {
      // Shared connections would outlive the reboots of the fencing test.
      ANSIBLE_SSH_ARGS: `-F ${join(lab.folder, 'ssh_config')} -o ControlPath=/run/ansible-${Date.now()}-%h`,
      ANSIBLE_PIPELINING: 'true',
      ANSIBLE_TIMEOUT: '120',
    },
    seconds: PLAYBOOK_SECONDS,
    log: join(lab.folder, 'ansible.log'),
    onLine: (line) => {
      const task = /^TASK \[(.*)\]/.exec(line)?.[1];
      if (task) progress(`  ${task}`);
    },
  });
}

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Secret } from '../../src/bundle/runbook/deployment.ts';
import { PHASE_NAMES, PHASES, SERIAL_PHASES, SUPERVISED_PHASES, type Phase } from '../../src/bundle/runbook/phases.ts';
import { quoteShell } from '../../src/formats/shell.ts';
import { DEVICE_PASSWORD } from '../devices/startDevices.ts';
import type { Guest } from '../hosts/guest.ts';
import { outputOf, progress, run, waitFor } from '../support/system.ts';
import { configurePostgres } from './postgres.ts';
import { configureServices } from './serviceData.ts';
import type { Lab } from './stage.ts';

const SECRETS = '/etc/quorate/secrets';
export const BUNDLE = '/opt/quorate/bundle';
const SCRIPT_SECONDS = 1800;
const VERIFY_SECONDS = 600;

/** The scripts that the bundle contains, in order. */
export function phasesOf(runFolder: string): readonly Phase[] {
  return PHASE_NAMES.filter((phase) => existsSync(scriptFile(runFolder, phase)));
}

export async function copyBundle({ guests, folder }: Lab): Promise<void> {
  await run(['tar', '--create', '--file', join(folder, 'bundle.tar'), '--directory', join(folder, 'bundle'), '.']);
  const input = readFileSync(join(folder, 'bundle.tar'));
  const command = `rm -rf ${BUNDLE} && mkdir -p ${BUNDLE} && tar --extract --touch --directory ${BUNDLE} && sync`;
  await Promise.all(guests.map((guest) => guest.run(command, { input })));
}

/** Writes the secrets that external devices share with the hosts. The runbook keeps secrets that exist. */
export async function enterSecrets({ plan, guests }: Lab, include: (secret: Secret) => boolean): Promise<void> {
  const secrets = plan.deployment.secrets.filter((secret) => secret.otherSide !== undefined && include(secret));
  for (const guest of guests) {
    const files = secrets
      .filter(({ hostIds }) => hostIds.includes(guest.plan.id))
      .map(({ name }) => `${SECRETS}/${name}`);
    if (files.length === 0) continue;
    await guest.run(`umask 077 && mkdir -p ${SECRETS} && tee ${files.join(' ')}`, { input: `${DEVICE_PASSWORD}\n` });
  }
}

/** The names that confirm the destructive steps of the given scripts. */
export function confirmations({ plan }: Lab, phases: readonly Phase[]): string {
  const steps = plan.deployment.steps.filter(({ phase }) => phases.includes(phase));
  // The guests cannot log in to each other.
  return [...new Set(steps.flatMap(({ destroys }) => destroys?.name ?? [])), 'same-ids'].join(' ');
}

/** Runs a script on its hosts: at once where the playbook does so, and otherwise on one host after the other. */
export async function runPhase(lab: Lab, phase: Phase, confirm = confirmations(lab, [phase])): Promise<void> {
  const header = /Run it as root on: (.*)\.$/m.exec(readFileSync(scriptFile(lab.folder, phase), 'utf8'));
  const hosts = (header?.[1] ?? '').split(', ').flatMap((name) => lab.guests.filter((guest) => guest.name === name));
  // The runbook asks for the configuration of the services before this script.
  if (phase === 'clients') await Promise.all([configureServices(lab), configurePostgres(lab)]);
  if (phase !== 'secrets' && !SERIAL_PHASES.has(phase) && !SUPERVISED_PHASES.has(phase)) {
    await Promise.all(hosts.map((guest) => runScript(guest, PHASES[phase].file, confirm)));
    return;
  }
  for (const guest of phase === 'secrets' ? sourcesFirst(lab, hosts) : hosts) {
    await guest.waitForSsh();
    if (phase === 'secrets') await fetchSecrets(lab, guest);
    await runScript(guest, PHASES[phase].file, confirm);
  }
}

/** Repeats the verification until the replicas have reconnected and are in sync, as the procedures ask. */
export async function awaitVerification(guest: Guest): Promise<void> {
  const deadline = Date.now() + VERIFY_SECONDS * 1000;
  await waitFor(`${guest.name} to pass the verification`, 2 * VERIFY_SECONDS, () =>
    runScript(guest, PHASES.verify.file, '').then(
      () => true,
      (error: unknown) => {
        if (Date.now() > deadline) throw error;
        return false;
      },
    ),
  );
}

/** Runs a script of the runbook on one host, and returns its output. */
export async function runScript(guest: Guest, file: string, confirm: string): Promise<string> {
  const result = await guest.attempt(`CONFIRM=${quoteShell(confirm)} ${BUNDLE}/runbook/${file}`, {
    seconds: SCRIPT_SECONDS,
    log: join(guest.folder, 'runbook.log'),
    onLine: (line) => {
      if (/^(- |\s+(waiting|still waiting|warning))/.test(line))
        progress(`  ${guest.name}: ${line.replace(/^[- ]+/, '')}`);
    },
  });
  return outputOf(result, `${file} on ${guest.name}`);
}

/** A quorum device generates certificates for the nodes, and the first node generates keys for the others. */
function sourcesFirst({ plan }: Lab, hosts: readonly Guest[]): readonly Guest[] {
  const copiesFor = (guest: Guest): number =>
    plan.deployment.secrets.filter(({ hostIds, otherSide }) => !otherSide && hostIds.indexOf(guest.plan.id) > 0).length;
  return hosts.toSorted((a, b) => copiesFor(a) - copiesFor(b));
}

/** Copies the secrets that other hosts have generated, as secrets/README.md describes. */
async function fetchSecrets({ plan, guests }: Lab, guest: Guest): Promise<void> {
  for (const source of guests.filter((other) => other !== guest)) {
    const names = plan.deployment.secrets
      .filter(
        ({ hostIds, otherSide }) => !otherSide && hostIds[0] === source.plan.id && hostIds.includes(guest.plan.id),
      )
      .map(({ name }) => name);
    if (names.length === 0) continue;
    const input = await source.run(`set -o pipefail; tar --create --directory ${SECRETS} ${names.join(' ')} | base64`);
    // A copy that the playbook has installed must keep its time, which --rerun compares.
    const extract = `tar --extract --skip-old-files --directory ${SECRETS}`;
    await guest.run(`mkdir -p -m 700 ${SECRETS} && base64 -d | ${extract}`, { input });
  }
}

function scriptFile(runFolder: string, phase: Phase): string {
  return join(runFolder, 'bundle/runbook', PHASES[phase].file);
}

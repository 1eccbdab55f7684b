import { quoteYaml } from '#formats/yaml.ts';
import { linesOf, type ConfigFragment, type ConfigLine } from '../files/configFragment.ts';
import { SECRETS_FOLDER, STATE_FOLDER } from '../runbook/library/index.ts';
import { PHASES, READ_ONLY_PHASES, SERIAL_PHASES, SUPERVISED_PHASES, type Phase } from '../runbook/phases.ts';
import type { PhaseBody } from '../runbook/printPhase.ts';
import { hostNamesOf, hostNamesOfSecret, type RunbookContext } from '../runbook/runbookContext.ts';
import { secretsOf } from '../runbook/secretsOf.ts';
import { COPY_PLAYS, SECRET_TASKS, supervisedTasks } from './ansiblePlays.ts';

/**
 * A playbook that copies the bundle to its hosts and runs the runbook scripts in order. It needs no collections.
 * Destructive steps still require `CONFIRM`. Supervised scripts are not run: the play stops until they have been run
 * manually.
 */
export function printAnsible(bodies: readonly PhaseBody[], context: RunbookContext): readonly ConfigFragment[] {
  return [
    file('ansible/ansible.cfg', CONFIG),
    { ...file('ansible/inventory.yml', ''), lines: inventoryLines(context) },
    { ...file('ansible/group_vars/all.yml', ''), lines: variableLines(bodies, context) },
    { ...file('ansible/vault.example.yml', ''), lines: vaultLines(context) },
    file('ansible/site.yml', playbook(bodies.map(({ phase }) => phase))),
  ];
}

function file(path: string, text: string): ConfigFragment {
  return { path, exclusive: true, lines: linesOf(text) };
}

const CONFIG = `[defaults]
inventory = inventory.yml
retry_files_enabled = False`;

/** Lists each host under its hostname. Ansible connects to its first address. */
function inventoryLines(context: RunbookContext): readonly ConfigLine[] {
  const { deployment, hosts, files } = context;
  const entries = deployment.hostIds.flatMap((id): ConfigLine[] => {
    const host = hosts.get(id);
    if (host === undefined) return [];
    const address = files.find(({ path }) => path === `hosts/${host}/addresses`)?.lines[0];
    return [
      ...linesOf(`        ${quoteYaml(host)}:`, id),
      ...(address ? linesOf(`          ansible_host: ${quoteYaml(address.text)}`, id, ...address.elementIds) : []),
    ];
  });
  return [...linesOf('---\nall:\n  children:\n    quorate:\n      hosts:'), ...entries];
}

/** The playbook variables, including which secrets are user-supplied and which are generated. */
function variableLines(bodies: readonly PhaseBody[], context: RunbookContext): readonly ConfigLine[] {
  const secrets = secretsOf(context);
  const made = secrets.filter(({ origin }) => origin.type !== 'given');
  const given = secrets.filter(({ origin }) => origin.type === 'given');
  const list = (title: string, chosen: typeof secrets): readonly ConfigLine[] =>
    chosen.length === 0
      ? linesOf(`${title}: []`)
      : [
          ...linesOf(`${title}:`),
          ...chosen.flatMap((secret) => {
            const { name, elementIds } = secret;
            const [maker = '', ...others] = hostNamesOfSecret(secret, context);
            const rest = [maker, ...others].map((host) => `      - ${quoteYaml(host)}`).join('\n');
            return linesOf(
              `  - name: ${quoteYaml(name)}\n    maker: ${quoteYaml(maker)}\n    hosts:\n${rest}`,
              ...elementIds,
            );
          }),
        ];
  return [
    ...linesOf(`---
# Directory for the copy of the bundle on each host.
quorate_folder: ${quoteYaml(`/opt/quorate/${context.slug}`)}
quorate_secrets_folder: ${quoteYaml(SECRETS_FOLDER)}
# Directory in which each host records the completed scripts.
quorate_state_folder: ${quoteYaml(`${STATE_FOLDER}/${context.slug}`)}
# Space-separated names that confirm destructive steps. Pass them on the
# command line. Never store them in this file.
quorate_confirm: ""
# Each secret is generated on its first host and copied to the others.`),
    ...list('quorate_made', made),
    ...linesOf('# You must supply these secrets. See vault.example.yml.'),
    ...list('quorate_given', given),
    ...bodies
      .filter(({ phase }) => SUPERVISED_PHASES.has(phase))
      .flatMap(({ phase, hostIds }) => {
        const names = hostNamesOf(hostIds, context).map((host) => `  - ${quoteYaml(host)}`);
        return linesOf(
          [
            `# Hosts on which you must run ${PHASES[phase].file} manually, one at a time.`,
            'quorate_watched:',
            ...names,
          ].join('\n'),
          ...hostIds,
        );
      }),
  ];
}

function vaultLines(context: RunbookContext): readonly ConfigLine[] {
  const given = secretsOf(context).filter(({ origin }) => origin.type === 'given');
  const head = `---
# Copy this file to group_vars/quorate/vault.yml, fill it in, and encrypt the
# copy: ansible-vault encrypt group_vars/quorate/vault.yml
# Values that still contain CHANGE_ME_ are rejected.`;
  if (given.length === 0) return linesOf(`${head}\nquorate_vault: {}`);
  return [
    ...linesOf(`${head}\nquorate_vault:`),
    ...given.flatMap(({ name, elementIds }) =>
      linesOf(`  ${quoteYaml(name)}: ${quoteYaml(`CHANGE_ME_${name}`)}`, ...elementIds),
    ),
  ];
}

function playbook(phases: readonly Phase[]): string {
  const before = phases.filter((phase) => phase === 'preflight');
  const after = phases.filter((phase) => phase !== 'preflight' && phase !== 'secrets');
  const hasSecrets = phases.includes('secrets');
  return [
    `---
# Runs the runbook scripts in order. Each completes on all hosts before the next:
#   ansible-playbook site.yml --ask-vault-pass
# Destructive steps require confirmation: -e quorate_confirm=NAME
# The playbook stops with instructions at scripts that you must run manually.
# Run it again afterward. Completed steps are skipped.`,
    COPY_PLAYS,
    ...before.map(scriptPlay),
    ...(hasSecrets ? [play('Generate and distribute secrets', SECRET_TASKS)] : []),
    ...after.map(scriptPlay),
  ].join('\n\n');
}

function play(title: string, tasks: string): string {
  return `- name: ${title}
  hosts: quorate
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
${tasks}`;
}

const ONE_HOST_AT_A_TIME = `
      # Copying data can take hours, and the last host waits for the others.
      throttle: 1`;

function scriptPlay(phase: Phase): string {
  const { file: script, title } = PHASES[phase];
  if (SUPERVISED_PHASES.has(phase)) return play(title, supervisedTasks(script));
  return play(
    title,
    `    - name: Run ${script}
      ansible.builtin.command:
        cmd: "bash {{ quorate_folder }}/runbook/${script}"
      environment:
        CONFIRM: "{{ quorate_confirm }}"
      changed_when: ${READ_ONLY_PHASES.has(phase) ? 'false' : 'true'}${SERIAL_PHASES.has(phase) ? ONE_HOST_AT_A_TIME : ''}`,
  );
}

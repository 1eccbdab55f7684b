import { groupBy } from '#core/model/groupBy.ts';
import { isBeforeBuiltIn } from './order.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import { linesOf, uniqueLines, type ConfigFile, type ConfigLine } from '../files/configFragment.ts';
import type { Secret } from './deployment.ts';
import { knownPackagesBody, packageBody } from './packageBody.ts';
import { PHASE_NAMES, type Phase } from './phases.ts';
import { stepLines, type PhaseBody } from './printPhase.ts';
import { printCheck, printPreviewingStep, printStep } from './printStep.ts';
import { hostNamesOf, hostNamesOfSecret, type RunbookContext } from './runbookContext.ts';
import { placeholdersIn, secretsOf } from './secretsOf.ts';

/** Files to which the bundle only adds lines. All other files are replaced entirely. */
const SHARED_FILES: ReadonlySet<string> = new Set(['etc/fstab', 'etc/hosts']);

/** The contents of each non-empty runbook script: its `built-in` stage and the steps that element kinds contribute. */
export function phaseBodies(context: RunbookContext): readonly PhaseBody[] {
  const own: Partial<Record<Phase, Omit<PhaseBody, 'phase'>>> = {
    secrets: secretBody(context),
    preflight: knownPackagesBody(context),
    packages: packageBody(context),
    files: fileBody(context),
    network: portBody(context),
    verify: leftPortsBody(context),
  };
  return PHASE_NAMES.flatMap((phase): PhaseBody[] => {
    const { lines = [], hostIds = [] } = own[phase] ?? {};
    const steps = context.deployment.steps.filter((step) => step.phase === phase);
    const early = stepLines(steps.filter(isBeforeBuiltIn), context);
    const late = stepLines(
      steps.filter((step) => !isBeforeBuiltIn(step)),
      context,
    );
    const all = [...early, ...lines, ...late];
    if (all.length === 0) return [];
    const wanted = new Set([...hostIds, ...steps.flatMap((step) => step.hostIds)]);
    return [
      {
        phase,
        hostIds: context.deployment.hostIds.filter((id) => wanted.has(id)),
        lines: all,
      },
    ];
  });
}

type Body = Pick<PhaseBody, 'hostIds' | 'lines'>;

/** Generates every secret that can be generated, then checks that the user-supplied secrets exist. */
function secretBody(context: RunbookContext): Body {
  const secrets = secretsOf(context);
  return {
    hostIds: secrets.flatMap(({ hostIds }) => hostIds),
    lines: [
      ...secrets.flatMap((secret) => makeLines(secret, context)),
      ...secrets.flatMap((secret) => needLines(secret, context)),
    ],
  };
}

/** The command that generates a secret, unless it exists. Undefined for one that the administrator enters. */
export function makeSecretCommand({ name, origin }: Pick<Secret, 'name' | 'origin'>): string | undefined {
  if (origin.type === 'given') return undefined;
  return origin.type === 'word' ? `make_word ${name} ${origin.letters}` : `make_file ${name} ${origin.command}`;
}

function makeLines(secret: Secret, context: RunbookContext): readonly ConfigLine[] {
  const [first] = hostNamesOfSecret(secret, context);
  const run = makeSecretCommand(secret);
  return first === undefined || run === undefined ? [] : printStep({ ...secret, run }, [first]);
}

function needLines(secret: Secret, context: RunbookContext): readonly ConfigLine[] {
  const { name, origin } = secret;
  const hosts = hostNamesOfSecret(secret, context);
  const [first = '', ...others] = hosts;
  const waiting = origin.type === 'given' ? hosts : others;
  const run = origin.type === 'given' ? `need_secret ${name}` : shellCommand('need_copy', name, first);
  return waiting.length === 0 ? [] : printStep({ ...secret, run }, waiting);
}

/** Hosts that get files with the same names share a step. */
function fileBody(context: RunbookContext): Body {
  const { hostIds } = context.deployment;
  const filesByHost = groupBy(context.files, ({ path }) => /^hosts\/([^/]+)\/etc\//.exec(path)?.[1]);
  const commandOf = (file: ConfigFile): string => {
    const own = file.path.replace(/^hosts\/[^/]+\//, '');
    return SHARED_FILES.has(own) ? `put_lines /${own}\n` : `put_file /${own} ${modeOf(file)}\n`;
  };
  const alike = groupBy(hostIds, (id) => (filesByHost.get(context.hosts.get(id) ?? '') ?? []).map(commandOf).join(''));
  const title = 'Install configuration files';
  return {
    hostIds,
    lines: [...alike].flatMap(([commands, elementIds]) =>
      commands === ''
        ? []
        : printPreviewingStep({ title, run: `${commands}reload_units`, elementIds }, hostNamesOf(elementIds, context)),
    ),
  };
}

/** The file mode. Files that contain a secret are readable only by root. */
export function modeOf({ executable, lines }: ConfigFile): string {
  const isSecret = lines.some(({ text }) => placeholdersIn(text).length > 0);
  if (executable) return isSecret ? '700' : '755';
  return isSecret ? '600' : '644';
}

function portBody(context: RunbookContext): Body {
  const { ports, hostIds } = context.deployment;
  return {
    hostIds: ports.length > 0 ? hostIds : [],
    lines: hostIds.flatMap((id) => {
      const own = ports.filter(({ hostId }) => hostId === id);
      const host = context.hosts.get(id);
      // A host that needs no open ports still closes the ports that it opened for a previous design.
      if (ports.length === 0 || host === undefined) return [];
      const commands = own.flatMap(({ protocol, ports: range, from, why, elementIds }) =>
        (from.length === 0 ? ['all'] : from).map((source) => ({
          text: `  open_port ${protocol} ${range} ${quoteShell(source)} ${quoteShell(why)}`,
          elementIds,
        })),
      );
      const head = linesOf(`\nif step 'Open ports' ${quoteShell(host)} && apply; then\n  detect_firewall`, id);
      return [...head, ...uniqueLines(commands), ...linesOf('  close_ports\nfi', id)];
    }),
  };
}

/**
 * Reminds the administrator to close the ports of a previous design, which the network script recorded as left open.
 */
function leftPortsBody(context: RunbookContext): Body {
  const { ports, hostIds } = context.deployment;
  if (ports.length === 0) return { hostIds: [], lines: [] };
  const step = { title: 'Check for open ports from a previous design', run: 'warn_of_left_ports', elementIds: hostIds };
  return { hostIds, lines: printCheck(step, hostNamesOf(hostIds, context)) };
}

import { groupBy } from '#core/model/groupBy.ts';
import { isBeforeBuiltIn } from './order.ts';
import { shellCommand } from '#formats/shell.ts';
import { type ConfigFile, type ConfigLine } from '../files/configFragment.ts';
import type { Secret } from './deployment.ts';
import { knownPackagesBody, packageBody } from './packageBody.ts';
import { PHASE_NAMES, type Phase } from './phases.ts';
import { portBody, portCheckBody } from './portBody.ts';
import { stepLines, type PhaseBody } from './printPhase.ts';
import { printPreviewingStep, printStep } from './printStep.ts';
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
    verify: portCheckBody(context),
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

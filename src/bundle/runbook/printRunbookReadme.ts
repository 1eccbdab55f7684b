import { byStepOrder } from './order.ts';
import type { ElementId } from '../../core/model/element.ts';
import { escapeMarkdown } from '../../formats/markdown.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import type { Deployment } from './deployment.ts';
import { PHASES, SUPERVISED_PHASES, type Phase } from './phases.ts';
import type { PhaseBody } from './printPhase.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';
import { secretsOf } from './secretsOf.ts';

/** In which order the scripts are run and where; and what they destroy when they are told to. */
export function printRunbookReadme(bodies: readonly PhaseBody[], context: RunbookContext): readonly ConfigLine[] {
  const confirmed = confirmations(context.deployment);
  return [
    ...linesOf(
      `# Runbook of ${escapeMarkdown(context.title)}

Copy the whole bundle to each host. Run each script as root on all hosts that are named beside it, in this order, before
the next script. A script that stops says why; mend that and run it again: what is done already is left as it is.
After a change of the design copy the new bundle and begin again with the first script: none goes on where the one before
it ran with another bundle.
\`00-preflight.sh\` changes nothing and tells everything that is in the way at once. Other scripts of the bundle are called by
these ones and are not run by hand.

| script | what | on | what it wants of you |
|---|---|---|---|`,
    ),
    ...bodies.flatMap(({ phase, hostIds }) => {
      return linesOf(
        `| \`${PHASES[phase].file}\` | ${PHASES[phase].title} | ${formatHosts(hostIds, context)} | ${wants(phase, context)} |`,
        ...hostIds,
      );
    }),
    ...(confirmed.length === 0
      ? []
      : [
          ...linesOf(
            `
Steps that destroy what is on a device do nothing unless the environment variable \`CONFIRM\` names them (several names:
with blanks between them).

| script | on | \`CONFIRM\` | destroys |
|---|---|---|---|`,
          ),
          ...confirmed.flatMap(({ phase, hostIds, name, what, elementIds }) =>
            linesOf(
              `| \`${PHASES[phase].file}\` | ${formatHosts(hostIds, context)} | \`${name}\` | ${escapeMarkdown(what)} |`,
              ...elementIds,
            ),
          ),
        ]),
  ];
}

/** Host names as a cell of a table. */
function formatHosts(hostIds: readonly ElementId[], context: RunbookContext): string {
  return hostNamesOf(hostIds, context)
    .map((host) => `\`${host}\``)
    .join(', ');
}

interface Confirmation {
  readonly phase: Phase;
  readonly name: string;
  readonly what: string;
  readonly hostIds: readonly ElementId[];
  readonly elementIds: readonly ElementId[];
}

/** What the scripts destroy when they are told to, in their order; once for all hosts on which that is the same. */
function confirmations({ steps }: Deployment): readonly Confirmation[] {
  const known = new Map<string, Confirmation>();
  const inOrder = steps.toSorted(byStepOrder);
  for (const { phase, destroys, hostIds, elementIds } of inOrder) {
    if (!destroys) continue;
    const key = JSON.stringify([phase, destroys.name, destroys.what]);
    const before = known.get(key);
    known.set(key, {
      ...destroys,
      phase,
      hostIds: [...(before?.hostIds ?? []), ...hostIds],
      elementIds: [...new Set([...(before?.elementIds ?? []), ...elementIds])],
    });
  }
  return [...known.values()];
}

/** What a script wants of people, apart from starting it. */
function wants(phase: Phase, context: RunbookContext): string {
  const { deployment } = context;
  if (SUPERVISED_PHASES.has(phase)) return 'run it on one host after the other and watch: servers are switched off';
  if (
    phase === 'secrets' &&
    secretsOf(context).some(({ origin, hostIds }) => origin.type === 'given' || hostIds.length > 1)
  ) {
    return 'enter and copy secrets, as in `secrets/README.md`';
  }
  const steps = deployment.steps.filter((step) => step.phase === phase);
  const confirm = steps.some(({ destroys }) => destroys) ? ['say by `CONFIRM` what may be destroyed, see below'] : [];
  return [...new Set([...steps.flatMap(({ wants: wanted }) => wanted ?? []), ...confirm])].join('; ');
}

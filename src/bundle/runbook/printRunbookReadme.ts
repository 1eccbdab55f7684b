import { byStepOrder } from './order.ts';
import type { ElementId } from '#core/model/element.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import type { Deployment } from './deployment.ts';
import { PHASES, SUPERVISED_PHASES, type Phase } from './phases.ts';
import { printLabStatus } from './printLabStatus.ts';
import type { PhaseBody } from './printPhase.ts';
import { printPrerequisites } from './printPrerequisites.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';
import { secretsOf } from './secretsOf.ts';

/** The README of the runbook: the order and hosts of the scripts, and the steps that require confirmation. */
export function printRunbookReadme(bodies: readonly PhaseBody[], context: RunbookContext): readonly ConfigLine[] {
  const confirmed = confirmations(context.deployment);
  return [
    ...linesOf(
      `# Runbook for ${escapeMarkdown(context.title)}

Copy the entire bundle to each host. Run the scripts as root, in the order shown. Complete each script on all of its hosts
before you start the next one. If a script fails, fix the reported problem and run it again. Completed steps are skipped.
If the scripts are not executable, as after unpacking on Windows, start each with \`bash\`: \`bash runbook/00-preflight.sh\`.

To review a script, run it with \`--dry-run\`. It then changes nothing, and prints the commands that it would run on this host.
The functions are in \`lib.sh\`, and the files that the scripts install are under \`hosts/\`.

After you change the design, copy the new bundle and start again with the first script. A script does not run if the
previous one was run with a different bundle.

\`00-preflight.sh\` makes no changes and reports all problems in a single run. The other scripts in the bundle are called by
the scripts listed here. Do not run them manually.

Once deployed, monitor every host with \`80-verify.sh --health\`. It changes nothing, prints one line within 8 seconds, and exits as a
Nagios or Icinga plugin does: 0 if all is well, 1 if redundancy is lost, 2 if a service or its storage is down, 3 if it cannot tell.

| Script | Purpose | Hosts | Required action |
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
The following steps destroy data or disrupt services. They run only if the environment variable \`CONFIRM\` contains the
name shown. Separate multiple names with spaces.

| Script | Hosts | \`CONFIRM\` | Effect |
|---|---|---|---|`,
          ),
          ...confirmed.flatMap(({ phase, hostIds, name, what, elementIds }) =>
            linesOf(
              `| \`${PHASES[phase].file}\` | ${formatHosts(hostIds, context)} | \`${name}\` | ${escapeMarkdown(what)} |`,
              ...elementIds,
            ),
          ),
        ]),
    ...printLabStatus(context),
    ...printPrerequisites(context),
  ];
}

/** Hostnames as a table cell. */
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

/** The steps that require confirmation, in order. Identical entries for different hosts are merged. */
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

/** What the administrator must do for a script besides running it. */
function wants(phase: Phase, context: RunbookContext): string {
  const { deployment } = context;
  if (SUPERVISED_PHASES.has(phase))
    return 'Run it on one host at a time and monitor the result. It powers off servers.';
  if (
    phase === 'secrets' &&
    secretsOf(context).some(({ origin, hostIds }) => origin.type === 'given' || hostIds.length > 1)
  ) {
    return 'Enter and copy the secrets as described in `secrets/README.md`.';
  }
  const steps = deployment.steps.filter((step) => step.phase === phase);
  const confirm = steps.some(({ destroys }) => destroys) ? ['Confirm steps with `CONFIRM` (see below).'] : [];
  return [...new Set([...steps.flatMap(({ wants: wanted }) => wanted ?? []), ...confirm])].join(' ');
}

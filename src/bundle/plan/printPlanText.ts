import { escapeMarkdown } from '#formats/markdown.ts';
import { formatDuration } from '#formats/resilience/figures.ts';
import { singleLine } from '../runbook/singleLine.ts';
import type { Outage } from './changeStep.ts';
import type { Plan } from './plan.ts';

export type PrintedPlan = Pick<Plan, 'warning' | 'steps' | 'caveats'>;

export const NEW_BUNDLE =
  'If a bundle has set up these hosts, its verification, drill and procedures are outdated after the plan. Replace it with the bundle of the target, and run only 80-verify.sh.';

/** What clients notice of a step, as a sentence. */
export function describeOutage({ services, seconds }: Outage): string {
  const list = services.join(', ');
  return seconds === undefined ? `Stops ${list}.` : `Interrupts ${list} for about ${formatDuration(seconds)}.`;
}

export function printPlanJson({ warning, steps, caveats }: PrintedPlan): string {
  return `${JSON.stringify({ warning, steps, caveats }, null, 2)}\n`;
}

/** The steps for a terminal. */
export function printPlanText(plan: PrintedPlan): string {
  const count = plan.steps.length;
  const summary = count === 0 ? 'No changes.' : `${count} ${count === 1 ? 'step' : 'steps'}.`;
  const warning = plan.warning === undefined ? [] : [singleLine(plan.warning)];
  return (
    [...warning, ...stepBlocks(plan, '', (text) => text), summary].join('\n\n').replace(/[^\P{Cc}\n]/gu, ' ') + '\n'
  );
}

/** The README of the plan's folder. */
export function printPlanReadme(plan: PrintedPlan, title: string, hosts: readonly string[]): string {
  const warning = plan.warning === undefined ? '' : `**${escapeMarkdown(singleLine(plan.warning))}**\n\n`;
  const usage = `# Change plan for ${escapeMarkdown(singleLine(title))}

${warning}Run \`bash apply.sh\` on a machine that can log in to ${escapeMarkdown(hosts.join(', ')) || 'the hosts'} with ssh, as root or as a user with sudo. \`QUORATE_SSH\` replaces the
ssh command. The script first checks that the hosts still have the configuration that this plan starts from, and that the cluster is
healthy. It stops at the first failed check, and skips finished steps when you run it again, also after it was killed.
A host that the plan removes is skipped if it does not answer within 30 seconds, or the number in \`QUORATE_WAIT\`.

| Option | Effect |
|---|---|
| \`--check\` | Verifies the hosts and shows Pacemaker's prediction. Runs no step, but starts a pending GlusterFS heal. |
| \`--yes\` | Does not ask before a step that interrupts services. |
| \`--done STEP\` | States that you have done a manual step. Its check must still pass, unless you add \`--allow-drift\`. |
| \`--undo\` | Reverts the steps that have run, last first. |
| \`--allow-drift\` | Lists the differences from the expected configuration, and continues. With \`--undo\`, discards later edits of the restored files. |

${NEW_BUNDLE}

The commands below use the functions in \`steps/lib.sh\`. \`$WORK\` is the folder in which a step keeps its backups.
To run the commands of a manual step, copy this folder to the host, start \`bash steps/run.sh paste STEP\` as root, paste them, and press Ctrl+D.`;
  return `${[usage, ...stepBlocks(plan, '## ', escapeMarkdown)].join('\n\n')}\n`;
}

function stepBlocks({ steps, caveats }: PrintedPlan, heading: string, escape: (text: string) => string): string[] {
  const prose = (text: string): string => escape(singleLine(text));
  const code = (label: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [`${label}:\n${heading && '\n'}${lines.join('\n').replace(/^/gm, '    ')}`];
  return [
    ...steps.map(
      ({ title, impact, hosts, explanation, outage, skipIf, commands, check, undo, undoNote, ...manual }, at) =>
        [
          `${heading}${at + 1}. ${prose(title)}`,
          prose(`Impact: ${impact}.${hosts.length > 0 ? ` Hosts: ${hosts.join(', ')}.` : ''}`),
          ...[outage && describeOutage(outage), explanation].flatMap((text) => (text ? prose(text) : [])),
          ...code('Skipped if', skipIf === undefined ? [] : [skipIf]),
          ...code('Commands', commands),
          ...code('Commands that the script does not run', manual.manualCommands ?? []),
          ...code('Changes', manual.diff === undefined ? [] : [manual.diff]),
          ...code('Check', check === undefined ? [] : [check]),
          ...code('Undo', undo),
          ...(undoNote === undefined ? [] : [prose(`Undo: ${undoNote}`)]),
        ].join(heading ? '\n\n' : '\n'),
    ),
    ...(caveats.length === 0 ? [] : [[`${heading}Notes`, ...caveats.map((text) => `- ${prose(text)}`)].join('\n')]),
  ];
}

import { groupBy } from '#core/model/groupBy.ts';
import { shellCommand } from '#formats/shell.ts';
import { linesOf, type ConfigFragment, type ConfigLine } from '../files/configFragment.ts';
import type { Deployment, DrillStep } from './deployment.ts';
import drill from './library/drill.sh?raw';
import fullDrill from './library/fullDrill.sh?raw';
import { DRILL_SCRIPT, PHASES } from './phases.ts';
import { printFullDrill } from './printFullDrill.ts';
import { PROLOGUE } from './printPhase.ts';
import { printStep } from './printStep.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';

export const DRILL_LIBRARY: readonly string[] = [drill, fullDrill];

export function hasDrillScript({ drillSteps }: Deployment): boolean {
  return drillSteps.some(({ stage }) => stage === 'takeover');
}

/** The script that fences the active node, and checks that this host takes over, writes and accepts connections. */
export function printDrillScript(context: RunbookContext): ConfigFragment {
  const { drillSteps, drillWrites, steps } = context.deployment;
  const inStage = (stage: DrillStep['stage']): readonly DrillStep[] => drillSteps.filter((one) => one.stage === stage);
  const nodeIds = inStage('takeover').flatMap(({ hostIds }) => hostIds);
  const hosts = hostNamesOf(nodeIds, context);
  const print = (some: readonly Omit<DrillStep, 'stage'>[]): readonly ConfigLine[] =>
    [...groupBy(some, ({ title, run }) => `${title}\n${run}`).values()].flatMap((same) => {
      const names = hostNamesOf(
        same.flatMap(({ hostIds }) => hostIds),
        context,
      ).filter((name) => hosts.includes(name));
      const elementIds = [...new Set(same.flatMap((one) => one.elementIds))];
      return names.length === 0 ? [] : printStep({ ...same[0], elementIds }, names);
    });
  const unlessChecking = (lines: readonly ConfigLine[]): readonly ConfigLine[] => [
    ...linesOf('\nif [ "$TARGET" != --check ]; then'),
    ...lines.slice(1).map((line) => ({ ...line, text: line.text && `  ${line.text}` })),
    ...linesOf('fi'),
  ];
  const head = `#!/bin/bash
# First failover drill. Run it as root on one of: ${hosts.join(', ')}.
# It fences another node while the services run there, and checks that this node takes over and writes.
#   ${DRILL_SCRIPT} [NODE]     NODE is the node to fence. Default: the first that runs resources.
#   ${DRILL_SCRIPT} --check    Fences nothing, and only tests the writes and the ports on this node.
#   ${DRILL_SCRIPT} --full     Over SSH from outside the cluster: puts each node in standby, then fences each.
# --dry-run only prints the steps.
${PROLOGUE}
read_drill_options "$@"`;
  const writes = drillWrites.map(({ mountPoint, directory, user, ...scope }) => ({
    ...scope,
    title: `Write to ${directory}`,
    run: shellCommand('test_drill_write', mountPoint, directory, user),
  }));
  const listeners = steps.filter(({ phase, stage }) => phase === 'verify' && stage === 'service-addresses');
  return {
    path: `runbook/${DRILL_SCRIPT}`,
    exclusive: true,
    executable: true,
    lines: [
      ...linesOf(head),
      ...printFullDrill(context),
      ...linesOf(`\n${shellCommand('start_phase', context.slug, DRILL_SCRIPT, ...hosts)}`),
      ...unlessChecking(print(inStage('takeover'))),
      ...print([...writes, ...listeners.toSorted((a, b) => (a.title < b.title ? -1 : 1))]),
      ...print(inStage('running')),
      ...linesOf('\nend_drill'),
      ...unlessChecking([
        ...print(inStage('rejoin')),
        ...linesOf(`\nsay 'When the replicas have resynchronized, run ${PHASES.verify.file} on all hosts.'`),
      ]),
    ],
  };
}

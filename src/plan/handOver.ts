import { textOf } from '#bundle/files/configFragment.ts';
import { xmlLines } from '#bundle/files/xmlLines.ts';
import { outcomeOf, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { byStepOrder } from '#bundle/runbook/order.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/engine.ts';
import type { Cib } from '#formats/pacemaker/cib.ts';
import { printCib } from '#formats/pacemaker/printCib.ts';
import { Service } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { unifiedDiff } from './unifiedDiff.ts';
import { MAX_LISTED } from '#core/rules/formatNames.ts';

export interface HandedOver {
  readonly steps: readonly ChangeStep[];
  readonly warning?: string;
}

/**
 * The script does not build on a manual step whose outcome it cannot know. On the hosts that are connected to one, it only prepares,
 * and every other step becomes manual. Those steps keep their order and their checks.
 */
export function handOver(steps: readonly ChangeStep[], context: ChangeContext): HandedOver {
  const unknown = steps.filter(
    (step) => step.impact === 'manual' && step.phase !== 'verify' && outcomeOf(step) === 'unknown',
  );
  const [first] = unknown;
  if (!first) return { steps };
  const analyses = [context.before, context.after].map(({ index }) => engine.analyze(index.design));
  const groupsOf = (ids: readonly ElementId[]): readonly unknown[] =>
    analyses.flatMap(({ index, groupOf }) => ids.flatMap((id) => (index.get(id) ? [groupOf(id)] : [])));
  const affected = new Set(groupsOf(unknown.flatMap(({ hostIds, elementIds }) => [...hostIds, ...elementIds])));
  const isAffected = (ids: readonly ElementId[]): boolean => groupsOf(ids).some((group) => affected.has(group));
  const services = [
    ...new Set(context.before.index.all(Service).flatMap(({ id, name }) => (isAffected([id]) ? name : []))),
  ];
  const isHandedOver = (step: ChangeStep, at: number): boolean =>
    step.impact !== 'manual' && isAffected(step.hostIds) && !onlyPrepares(step, at < steps.indexOf(first), context);
  // A step that becomes manual does so on all its hosts.
  for (let count = 0; count < affected.size;) {
    count = affected.size;
    for (const group of groupsOf(steps.filter(isHandedOver).flatMap(({ hostIds }) => hostIds))) affected.add(group);
  }
  const result = steps.map((step, at) => (isHandedOver(step, at) ? byHand(step) : step));
  const sentences = [
    `The plan does not cover the change of ${unknown.length > 1 ? 'steps' : 'step'} ${unknown.map((step) => steps.indexOf(step) + 1).join(', ')}.`,
    'The script only prepares the hosts concerned and tests your work. It changes nothing that runs on them.',
    `At worst, ${services.length > 0 && services.length <= MAX_LISTED ? services.join(', ') : 'all their services'} will be unavailable until you have finished.`,
    ...(result.some((step, at) => step !== steps[at])
      ? ['If the target has unrelated changes, plan them separately.']
      : []),
  ];
  return { steps: result, warning: sentences.join(' ') };
}

/** New storage is created only before the first manual step, because it could otherwise rest on that. */
function onlyPrepares(step: ChangeStep, isAhead: boolean, { before, blankIds }: ChangeContext): boolean {
  const { impact, phase, stage, commands, hostIds, elementIds, provides = [] } = step;
  if (impact !== 'none') return false;
  const onlyChecks = commands.length === 0 || /^(?:corosync-links|migration-login)$/.test(stage);
  const onlyRecords = stage === 'record' && step.runbookTitle !== undefined;
  if (onlyChecks || onlyRecords || /^(?:preflight|secrets|packages|network)$/.test(phase)) return true;
  const isNew =
    /^(?:filesystem|mount-points)$/.test(stage) ||
    hostIds.every((id) => blankIds.has(id)) ||
    elementIds.some((id) => !before.index.get(id)) ||
    (provides.includes(facts.names) && !step.removes?.length);
  return isNew && (phase === 'files' || (isAhead && byStepOrder(step, { phase: 'cluster', stage: 'authkeys' }) < 0));
}

function byHand(automated: ChangeStep): ChangeStep {
  const { preview: _, same: __, copied, ...step } = automated;
  const { title, explanation, commands, push } = step;
  const text = (cib: Cib): string => textOf(xmlLines(printCib(cib)));
  const advice = [explanation, copied && `The files to copy are ${copied.paths.join(', ')}.`].filter(Boolean);
  return {
    ...step,
    title: `By hand: ${title}`,
    impact: 'manual',
    outcome: 'partial',
    ...(advice.length > 0 && { explanation: advice.join(' ') }),
    commands: [],
    ...(!copied && { manualCommands: commands }),
    ...(push && { diff: unifiedDiff('cib.xml', text(push.from), text(push.cib)) }),
    undo: 'Revert it by hand.',
  };
}

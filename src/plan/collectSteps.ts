import { textOf, type ConfigFile } from '#bundle/files/configFragment.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { placeOfFile } from '#bundle/plan/installFiles.ts';
import { facts, stoppedIdsIn } from '#bundle/runbook/hostFact.ts';
import { byStepOrder } from '#bundle/runbook/order.ts';
import { stepFiles } from '#bundle/runbook/stepFiles.ts';
import { TARGET_OS } from '#core/model/design.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ChangeContext, ChangePart } from '#kinds/contract/kindPlanner.ts';
import { generators } from '#kinds/generators.ts';
import { copySecrets } from './copySecrets.ts';
import { fileSteps } from './fileSteps.ts';
import { manualFiles, withManualFiles } from './manualFiles.ts';
import { addressFiles, prerequisiteSteps } from './prerequisiteSteps.ts';
import { openRunbookSteps, runbookSteps, subjectsOf } from './runbookSteps.ts';
import type { UsedText } from './secretSteps.ts';
import { findUncovered, uncoveredSteps } from './uncoveredSteps.ts';
import { requireKnownValues } from './unknownValues.ts';

export interface CollectedSteps {
  readonly parts: readonly ChangePart[];
  /** In no particular order. */
  readonly steps: readonly ChangeStep[];
  /** The generated files that the steps use. */
  readonly files: readonly ConfigFile[];
  readonly manualFiles: readonly ConfigFile[];
}

/** The steps of all planners, and a step for every change, file and runbook step that they leave. */
export function collectSteps(given: ChangeContext): CollectedSteps {
  const planAll = (one: ChangeContext): readonly ChangePart[] => generators.flatMap((kind) => kind.plan?.(one) ?? []);
  const draft = planAll(given);
  const uncovered = findUncovered(given, draft);
  const manualIds = new Set(uncovered.onHosts.flat().map(({ id }) => id));
  const second = manualIds.size > 0 ? planAll({ ...given, manualIds }) : draft;
  const stoppedIds = stoppedIdsIn(second.flatMap(({ steps }) => steps));
  const context = { ...given, manualIds, stoppedIds };
  const parts = stoppedIds.size > 0 ? planAll(context) : second;
  const { steps: installs, edits } = fileSteps(context, parts);
  const byOwner = groupBy(openRunbookSteps(context, parts), (step) =>
    subjectsOf(step, context).some((id) => manualIds.has(id)),
  );
  const own = [...parts.flatMap(({ steps }) => steps), ...runbookSteps(byOwner.get(false) ?? [], context), ...installs];
  const manual = uncoveredSteps(uncovered, byOwner.get(true) ?? [], parts, context);
  const uses = usesOf(own, parts, context);
  const hosts = own.flatMap(({ hostIds }) => hostIds.flatMap((id) => context.after.hostNames.get(id) ?? []));
  requireKnownValues([...hosts, ...uses.map(({ text }) => text)], context.after.index);
  const prerequisites = prerequisiteSteps(context, uses);
  requireKnownValues(
    prerequisites.flatMap(({ commands }) => commands),
    context.after.index,
  );
  const steps = [...manual, ...systemCheck(context, prerequisites), ...copySecrets(context), ...prerequisites, ...own]
    .filter(({ impact, hostIds }) => impact === 'manual' || hostIds.length > 0)
    .map((step) => withProvidedElements(step, context));
  return {
    parts,
    steps: withManualFiles(mergeHosts(steps), edits, context),
    manualFiles: manualFiles(edits, context),
    files: [...new Set(uses.flatMap(({ files }) => files)), ...addressFiles(context, prerequisites)],
  };
}

/** The code of each step, with the generated files that it reads. */
function usesOf(
  steps: readonly ChangeStep[],
  parts: readonly ChangePart[],
  { after }: ChangeContext,
): readonly (UsedText & { readonly files: readonly ConfigFile[] })[] {
  const available = new Map([
    ...after.files,
    ...[...stepFiles(after.deployment, after.hostNames), ...parts.flatMap(({ files = [] }) => files)].map(
      (one) => [one.path, one] as const,
    ),
  ]);
  return steps.map(({ commands, hostIds }) => {
    const text = commands.join('\n');
    const hosts = hostIds.map((id) => after.hostNames.get(id));
    const files = [...available.values()].filter((file) => {
      const place = placeOfFile(file.path);
      const forms = [`$BUNDLE/${file.path}`, `run_filled ${file.path}`];
      if (place && hosts.includes(place.host))
        forms.push(`put_file ${place.path} `, `$BUNDLE/hosts/$HOST${place.path}`);
      return forms.some((form) => text.includes(form));
    });
    return { text: [text, ...files.map(({ lines }) => textOf(lines))].join('\n'), hostIds, files };
  });
}

/** A step that prepares hosts or storage for a new element provides it to the manual steps that build on it. */
function withProvidedElements(step: ChangeStep, { before }: ChangeContext): ChangeStep {
  if (step.impact === 'manual' || byStepOrder(step, { phase: 'cluster', stage: 'authkeys' }) >= 0) return step;
  const added = step.elementIds.filter((id) => !before.index.get(id));
  return { ...step, provides: [...(step.provides ?? []), ...added.map(facts.element), ...added.map(facts.prepared)] };
}

/** Package names depend on the operating system, so that of a blank host, and an assumed one, is verified first. */
function systemCheck({ after, blankIds }: ChangeContext, steps: readonly ChangeStep[]): readonly ChangeStep[] {
  const { imported, targetOs } = after.index.design;
  const hostIds = [...new Set(steps.flatMap((step) => (step.phase === 'packages' ? step.hostIds : [])))].filter(
    (id) => imported?.targetOsUnknown || blankIds.has(id),
  );
  const explanation = `The imported files do not name the operating system, and the plan assumes ${TARGET_OS[targetOs]}.`;
  return after.deployment.steps
    .filter(({ stage }) => stage === 'target-os')
    .map((step) => ({ ...fromRunbook(step), ...(imported?.targetOsUnknown && { explanation }), hostIds }));
}

/** Joins the steps that differ only in their hosts and elements. */
function mergeHosts(steps: readonly ChangeStep[]): readonly ChangeStep[] {
  const joined = { hostIds: [], elementIds: [], needs: [], provides: [], removes: [] };
  const alike = groupBy(steps, (step) => JSON.stringify({ ...joined, ...step, ...joined }));
  return [...alike.values()].map((same) => ({
    ...same[0],
    hostIds: [...new Set(same.flatMap(({ hostIds }) => hostIds))],
    elementIds: [...new Set(same.flatMap(({ elementIds }) => elementIds))],
    needs: same.flatMap(({ needs = [] }) => needs),
    provides: same.flatMap(({ provides = [] }) => provides),
    removes: same.flatMap(({ removes = [] }) => removes),
  }));
}

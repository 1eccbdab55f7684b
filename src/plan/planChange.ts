import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import type { Plan, PlanRefusal, PlanStep } from '#bundle/plan/plan.ts';
import { printPlanFiles } from '#bundle/plan/printPlanFiles.ts';
import { shownTitle, type Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { FILE_NOT_IMPORTED } from '#core/model/imported.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { requireEnterableSecrets } from '#engine/designFiles.ts';
import { engine } from '#engine/engine.ts';
import { findDiffCaveats, type DiffInput } from '#engine/findDifferences.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { alignDesigns, type AlignedDesigns } from './alignDesigns.ts';
import { changeContext } from './changeContext.ts';
import { collectSteps } from './collectSteps.ts';
import { findReplaced } from './findReplaced.ts';
import { handOver } from './handOver.ts';
import { orderSteps } from './orderSteps.ts';
import { simulateSteps } from './simulateSteps.ts';
import { createStandInNamer, knownHostNames, withNamedStandIns } from './unknownValues.ts';
import { verifyPlan } from './verify/verifyPlan.ts';

const PARTIAL =
  'Only one of the designs was imported, so only what its files specify was compared. To plan every change, edit the imported design and use that as the target.';

const NEXT_DESIGN = 'design.quorate.json';

const CARRIED = `The hosts keep identifiers that the target would give other values, such as resource ids. Continue with ${NEXT_DESIGN} from the folder of the plan, which records them.`;

export interface PlanOptions {
  /** The servers (`HOST`) and disks (`HOST:DEVICE`) that have failed, and were replaced with blank ones of the same name. */
  readonly replaced?: readonly string[];
}

/** The ordered steps that take running hosts from the current configuration to the target. */
export function planChange(from: DiffInput, to: Design, options: PlanOptions = {}): Result<Plan, PlanRefusal> {
  const current = {
    design: withoutSecrets(from.design, engine.catalog),
    isConfig: from.isConfig,
    losses: findDiffCaveats(from),
  };
  const target = withoutSecrets(to, engine.catalog);
  try {
    requireWholeState(current.design, target);
    requireEnterableSecrets(engine.analyze(target).index);
    return planAligned(current, target, alignDesigns(current.design, target), options);
  } catch (problem) {
    if (!(problem instanceof ConfigProblem)) throw problem;
    const element = { ...target.elements, ...current.design.elements }[problem.elementId ?? ''];
    return fail({ reason: 'cannot-generate', problems: [{ place: element?.name ?? '', message: problem.message }] });
  }
}

/** @throws ConfigProblem if a file of the current state was not imported, so that its content would count as absent from the hosts. */
function requireWholeState(current: Design, target: Design): void {
  const waivers = [current, target].flatMap((design) => Object.values(design.waivers));
  if (waivers.some(({ ruleId }) => ruleId === FILE_NOT_IMPORTED)) return;
  const mistakes = Object.values(current.elements).flatMap(({ imported }) => imported?.mistakes ?? []);
  const gap = mistakes.find(({ ruleId }) => ruleId === FILE_NOT_IMPORTED);
  if (!gap) return;
  const message = `The current state is incomplete. ${gap.file}:${gap.line}: ${gap.message} Correct the file, or waive ${FILE_NOT_IMPORTED} in the target.`;
  throw new ConfigProblem(message, undefined, 'name');
}

function planAligned(
  current: DiffInput,
  target: Design,
  aligned: AlignedDesigns,
  { replaced = [] }: PlanOptions,
): Result<Plan, PlanRefusal> {
  const replacedIds = replaced.map((name) => findReplaced(name, aligned));
  const problems = newErrors(current.design, target, aligned);
  if (problems.length > 0) return fail({ reason: 'design-has-errors', problems });
  const caveats = [
    ...(aligned.isPartial ? [PARTIAL] : []),
    ...aligned.renumbered,
    ...(aligned.nextDesign ? [CARRIED] : []),
    ...(current.losses ?? []).map(({ place, message }) => `${place} is not compared as written. ${message}`),
  ];
  const targetIds = new Map([...aligned.alignedIds].map(([id, alignedId]) => [alignedId, id]));
  const inTarget = (ids: readonly ElementId[]): readonly ElementId[] => ids.flatMap((id) => targetIds.get(id) ?? []);
  const changes = {
    addedIds: inTarget(aligned.changes.flatMap(({ id, before }) => (before ? [] : id))),
    changedIds: inTarget(aligned.changes.flatMap(({ id, fields }) => (fields.length > 0 ? id : []))),
    removedNames: aligned.changes.flatMap(({ before, after }) => (before && !after ? before.name : [])),
  };
  const next = aligned.nextDesign
    ? [{ path: NEXT_DESIGN, content: printDesign(aligned.nextDesign), executable: false }]
    : [];
  const empty = succeed({ steps: [], caveats, changes, files: next });
  if (aligned.changes.length + replacedIds.length === 0 && aligned.before.targetOs === aligned.after.targetOs)
    return empty;
  const context = changeContext(current.design, aligned, replacedIds);
  const { parts, steps: collected, files, manualFiles } = collectSteps(context);
  if (collected.length === 0) return empty;
  const ordered = orderSteps(collected);
  if (!ordered.ok) {
    const message = 'This step and the others listed wait for each other. Make the change in two plans.';
    return fail({ reason: 'unsafe-change', problems: ordered.error.map(({ title }) => ({ place: title, message })) });
  }
  const simulated = simulateSteps(ordered.value, aligned);
  if (!simulated.ok) return fail({ reason: 'unsafe-change', problems: [simulated.error] });
  const named = createStandInNamer([context.before.index, context.after.index]);
  const planned = simulated.value.map((step) => withNamedStandIns(step, named));
  const faults = verifyPlan(planned, files, context);
  if (faults.length > 0) return fail({ reason: 'unsafe-change', problems: faults });
  const { steps, warning } = handOver(planned, context);
  const hostNames = knownHostNames([context.after, context.before]);
  // A manual step can concern a server whose hostname is unknown. The script does not log in to it.
  const nameOf = (id: ElementId): string | undefined =>
    hostNames.get(id) ?? (context.before.index.get(id) ?? context.after.index.get(id))?.name;
  const shown = {
    ...(warning !== undefined && { warning }),
    steps: steps.map((step) =>
      toPlanStep(
        { ...step, ...(step.diff && { diff: named(step.diff) }), elementIds: inTarget(step.elementIds) },
        nameOf,
      ),
    ),
    caveats: [...caveats, ...parts.flatMap((part) => part.caveats ?? [])],
  };
  // Clusters that no step concerns are not verified.
  const { groupOf } = engine.analyze(aligned.before);
  const affected = new Set(steps.flatMap(({ hostIds }) => hostIds.map(groupOf)));
  const isAffected = ({ hostIds }: { readonly hostIds: readonly ElementId[] }): boolean =>
    hostIds.some((id) => affected.has(groupOf(id)));
  const source = {
    title: shownTitle(target),
    shown,
    steps,
    expected: parts.flatMap((part) => part.expected ?? []).filter(isAffected),
    health: parts.flatMap((part) => part.health ?? []).filter(isAffected),
    functions: [
      ...new Set([...context.after.deployment.library, ...context.before.deployment.library]),
      ...parts.flatMap((part) => part.functions ?? []),
    ],
    hostNames,
    leavingIds: context.leavingIds,
    blankIds: context.blankIds,
    files: [
      ...files,
      ...manualFiles.flatMap((file) =>
        named(file.path) === file.path
          ? { ...file, lines: file.lines.map((line) => ({ ...line, text: named(line.text) })) }
          : [],
      ),
    ],
    targetText: printDesign(aligned.nextDesign ?? target),
  };
  return succeed({ ...shown, changes, files: [...printPlanFiles(source), ...next] });
}

/** The errors of the target that the current design does not have already. */
function newErrors(current: Design, target: Design, { before, alignedIds }: AlignedDesigns): PlanRefusal['problems'] {
  const errors = engine.analyze(target).findings.filter(isBlocking);
  const known = errors.length === 0 ? [] : [current, before].flatMap((design) => engine.analyze(design).findings);
  return errors
    .filter(({ ruleId, elementId, severity }) => {
      const id = alignedIds.get(elementId);
      return !known.some((one) => one.ruleId === ruleId && one.elementId === id && one.severity === severity);
    })
    .map(({ ruleId, message, remedy }) => ({ place: ruleId, message: `${message} ${remedy}` }));
}

function toPlanStep(step: ChangeStep, nameOf: (hostId: ElementId) => string | undefined): PlanStep {
  const { title, impact, explanation, hostIds, commands, check, undo, restarts = [], outage, elementIds } = step;
  return {
    title,
    impact,
    ...(explanation !== undefined && { explanation }),
    hosts: hostIds.flatMap((id) => nameOf(id) ?? []),
    ...(step.done !== undefined && { skipIf: step.done }),
    commands,
    ...(step.manualCommands && { manualCommands: step.manualCommands }),
    ...(step.diff !== undefined && { diff: step.diff }),
    ...(check !== undefined && { check }),
    ...(typeof undo === 'string' ? { undo: [], undoNote: undo } : { undo }),
    restarts,
    ...(outage && { outage }),
    elementIds,
  };
}

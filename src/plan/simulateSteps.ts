import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import type { Design } from '#core/model/design.ts';
import { referencesOf } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { placementOf, type ScenarioEvent } from '#core/model/simulationState.ts';
import { isOutage, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { engine } from '#engine/engine.ts';
import { statusOf } from '#engine/resilience/serviceStatus.ts';
import { nameOfSubject, reportSubjectsOf } from '#engine/resilience/subjects.ts';
import type { ElementChange } from '#kinds/contract/kindPlanner.ts';
import type { AlignedDesigns } from './alignDesigns.ts';
import { applyChanges } from './applyChanges.ts';

type Statuses = ReadonlyMap<ElementId, { readonly name: string; readonly status: ServiceStatus }>;

const DANGERS: Partial<Record<ServiceStatus, string>> = {
  'split-brain': 'would have a split brain',
  'data-lost': 'would lose the last good replica of its data',
};

/**
 * Simulates the state during and after each step. Fails if a step leads to a split brain or a loss of data that the current
 * design does not have. A step during which services are unavailable gets the impact `interrupts`.
 */
export function simulateSteps(
  steps: readonly ChangeStep[],
  { before, after, changes }: AlignedDesigns,
): Result<readonly ChangeStep[], { readonly place: string; readonly message: string }> {
  const start = statusesIn(before, []);
  const checked: ChangeStep[] = [];
  const lastSteps = new Map(steps.flatMap((step) => step.elementIds.map((id) => [id, step] as const)));
  const changesOf = groupBy(changes, ({ id }) => lastSteps.get(id));
  let design = before;
  for (const step of steps) {
    const events = (step.events ?? []).filter(({ elementId }) => design.elements[elementId]);
    const during: Statuses = events.length > 0 ? statusesIn(design, events) : new Map();
    const own = withAddedParts(changesOf.get(step) ?? [], changes, design);
    const next = step === steps.at(-1) ? after : own.length > 0 ? applyChanges(design, own, after) : design;
    // No status depends on a size.
    const isSame = next !== after && own.every(({ fields }) => fields.join() === 'size');
    for (const [id, { name, status }] of [...during, ...(next === design || isSame ? [] : statusesIn(next, []))]) {
      const danger = DANGERS[status];
      if (danger !== undefined && start.has(id) && start.get(id)?.status !== status)
        return fail({ place: step.title, message: `In this step, ${name} ${danger}.` });
    }
    const services = [...during].flatMap(([id, { name, status }]) =>
      isOutage(status) && !isOutage(start.get(id)?.status ?? 'unavailable') ? name : [],
    );
    const isKnown = services.length === 0 || step.impact === 'interrupts' || step.impact === 'manual';
    const explanation =
      `${step.explanation ?? ''} ${services.join(', ')} will be unavailable until the step ends.`.trim();
    checked.push(withFailback(isKnown ? step : { ...step, impact: 'interrupts', explanation }, after));
    design = next;
  }
  return succeed(checked);
}

/**
 * Adds the new elements that the changes are connected to, and that the design still lacks. A volume without the replicas of its
 * resource is no state that the hosts pass through.
 */
function withAddedParts(
  own: readonly ElementChange[],
  all: readonly ElementChange[],
  design: Design,
): readonly ElementChange[] {
  if (own.length === 0) return own;
  const { catalog } = engine.analyze(design).index;
  const targetsOf = ({ after }: ElementChange): readonly ElementId[] =>
    after ? referencesOf(after, catalog).map(({ targetId }) => targetId) : [];
  const missing = new Map(
    all.filter(({ id, after }) => after && !design.elements[id]).map((one) => [one, targetsOf(one)]),
  );
  const applied = new Set(own);
  for (const change of applied) {
    const targetIds = targetsOf(change);
    for (const [one, ids] of missing)
      if (targetIds.includes(one.id) || (missing.has(change) && ids.includes(change.id))) applied.add(one);
  }
  return [...applied];
}

/** Adds the resources that move to a joining server, because it is preferred and their stickiness is too low. */
function withFailback(step: ChangeStep, design: Design): ChangeStep {
  const { joiningId: elementId } = step;
  if (elementId === undefined) return step;
  const away = engine.analyze(design, [{ type: 'fail', elementId }]);
  const back = engine.analyze(design, [...away.events, { type: 'recover', elementId }]);
  const moved = back.managed.filter(({ id }) => {
    const [old, now] = [placementOf(away.simulation, id), placementOf(back.simulation, id)];
    return (['startedOn', 'promotedOn'] as const).some((key) => old[key].some((one) => !now[key].includes(one)));
  });
  if (moved.length === 0) return step;
  const titles = moved.flatMap(({ title, isAuxiliary }) => (isAuxiliary ? [] : title));
  const explanation = `${step.explanation ?? ''} The cluster then moves ${titles.join(', ')} to this node, which interrupts them. A higher stickiness would prevent that.`;
  return { ...step, impact: 'interrupts', explanation: explanation.trim(), restarts: moved.map(({ id }) => id) };
}

function statusesIn(design: Design, events: readonly ScenarioEvent[]): Statuses {
  return new Map(
    engine.analyze(design, events).groups.flatMap(({ view }) =>
      reportSubjectsOf(view.paths).map((subject) => {
        const entry = { name: nameOfSubject(subject, view.paths), status: statusOf(subject, view) };
        return [subject.element.id, entry] as const;
      }),
    ),
  );
}

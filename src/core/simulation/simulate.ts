import { NO_EFFECTS, type Effects } from '../model/defect.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementId } from '../model/element.ts';
import {
  INITIAL_STATE,
  type ScenarioEvent,
  type SimulationState,
  type SimulationStep,
} from '../model/simulationState.ts';
import { stripBidiControls } from '../model/stripBidiControls.ts';
import type { ManagedResource } from '../resources/managedResource.ts';
import { runSteps, type Steps } from '../steps.ts';
import type { StorageLayers } from '../storage/offer.ts';
import { resolveOffers, type Offers } from '../storage/resolveOffers.ts';
import type { EventDescription, Reaction, SimulationBehavior, SimulationContext } from './behavior.ts';
import { isolationsAfter } from './isolations.ts';
import { propagateFailures } from './propagateFailures.ts';

/** What the simulation needs from the kinds. */
export interface Simulator {
  readonly index: DesignIndex;
  readonly layers: StorageLayers;
  readonly managed: readonly ManagedResource[];
  readonly behaviors: readonly { readonly kindId: string; readonly simulation: SimulationBehavior }[];
  readonly effects?: Effects;
  /** If true, only the state is computed. The event log of this state and all later states is then incomplete. */
  readonly isQuiet?: boolean;
}

/** The state of a deployment that has started, before any event. */
export function simulateStart(engine: Simulator): Steps<SimulationState> {
  return advance(engine, initialState(engine.effects ?? NO_EFFECTS), undefined, -1);
}

/** The state in which nothing has started, and the elements that are known to be down have failed. */
export function initialState(effects: Effects): SimulationState {
  const broken = new Set([...effects['starts-down'].keys(), ...effects['starts-unfenced'].keys()]);
  return { ...INITIAL_STATE, effects, broken };
}

/** The state after one more event, which is at index `at` of the scenario. */
export function simulateNext(
  engine: Simulator,
  simulation: SimulationState,
  event: ScenarioEvent,
  at: number,
): SimulationState {
  return runSteps(advance(engine, applyEvent(simulation, event), event, at));
}

/** Records an event in `broken`, `fenced`, `revoked` and `isolations`, without its consequences. */
export function applyEvent(simulation: SimulationState, event: ScenarioEvent): SimulationState {
  if (event.type === 'promote') return simulation;
  if (event.type === 'isolate' || event.type === 'reconnect') {
    return { ...simulation, isolations: isolationsAfter(simulation.isolations, event) };
  }
  const broken = new Set(simulation.broken);
  const fenced = new Set(simulation.fenced);
  const revoked = new Map(simulation.revoked);
  if (event.type === 'fail' || event.type === 'take-over') broken.add(event.elementId);
  else {
    broken.delete(event.elementId);
    fenced.delete(event.elementId);
    revoked.delete(event.elementId);
  }
  return { ...simulation, broken, fenced, ...(revoked.size < simulation.revoked.size && { revoked }) };
}

function* advance(
  engine: Simulator,
  before: SimulationState,
  event: ScenarioEvent | undefined,
  at: number,
): Steps<SimulationState> {
  const now = { event, at };
  let simulation = ask(engine, 'react', spread(engine, before), now);
  // Each round fences a server or moves a resource. A manager that never converges is a bug; the limit keeps it from hanging the
  // page.
  for (let round = 0; round < engine.index.elements.length + MAX_MOVES; round += 1) {
    yield;
    const { next, fence } = decide(engine, simulation, event, at);
    const fresh = fence.filter((id) => !simulation.failed.has(id));
    if (fresh.length > 0) {
      const fenced = new Set([...next.fenced, ...fresh]);
      simulation = ask(engine, 'react', spread(engine, { ...next, fenced }), now);
      continue;
    }
    // Stop only after a round without moves: storage changes during `settle`, such as an outdated peer, can change the manager's decision.
    const rests = round > 0 && samePlacements(simulation.placements, next.placements);
    simulation = ask(engine, 'settle', next, now);
    if (rests) return engine.isQuiet ? simulation : ask(engine, 'conclude', simulation, now);
  }
  const last = ask(engine, 'conclude', simulation, now);
  return { ...last, isUnsettled: true, steps: [...last.steps, { ...UNSETTLED, event: at }] };
}

const MAX_MOVES = 8;

const UNSETTLED: Omit<SimulationStep, 'event'> = {
  elementIds: [],
  text: 'The simulation did not converge.',
  why: 'Resources kept moving, so the state shown is not final.',
  mood: 'bad',
};

function samePlacements(a: SimulationState['placements'], b: SimulationState['placements']): boolean {
  if (a === b) return true;
  if (a.size !== b.size) return false;
  return [...a].every(([id, placement]) => JSON.stringify(placement) === JSON.stringify(b.get(id)));
}

function spread({ index, behaviors }: Simulator, simulation: SimulationState): SimulationState {
  const kinds = behaviors.map(({ simulation: behavior }) => behavior);
  return { ...simulation, failed: propagateFailures([...simulation.broken, ...simulation.fenced], index, kinds) };
}

function decide(
  engine: Simulator,
  simulation: SimulationState,
  event: ScenarioEvent | undefined,
  at: number,
): { next: SimulationState; fence: readonly ElementId[] } {
  let next = simulation;
  const fence: ElementId[] = [];
  for (const { kindId, simulation: behavior } of engine.behaviors) {
    if (!behavior.decide) continue;
    const decision = behavior.decide(next.facts[kindId], contextOf(engine, next, event, at));
    const { facts, steps, placements, revoked } = decision;
    next = remember({ ...next, placements, revoked }, { kindId, facts, steps: engine.isQuiet ? [] : steps, at });
    fence.push(...decision.fence);
  }
  return { next, fence };
}

/** Calls one reaction hook of every kind in turn. */
function ask(
  engine: Simulator,
  sort: 'react' | 'settle' | 'conclude',
  simulation: SimulationState,
  { event, at }: { readonly event: ScenarioEvent | undefined; readonly at: number },
): SimulationState {
  return engine.behaviors.reduce((current, { kindId, simulation: behavior }) => {
    const answer = behavior[sort];
    if (!answer) return current;
    const { facts, steps } = answer(current.facts[kindId], contextOf(engine, current, event, at));
    return remember(current, { kindId, facts, steps: engine.isQuiet ? [] : steps, at });
  }, simulation);
}

interface Memory extends Reaction {
  readonly kindId: string;
  /** The index of the event in the scenario. */
  readonly at: number;
}

function remember(simulation: SimulationState, { kindId, facts, steps: reported, at }: Memory): SimulationState {
  if (reported.length === 0 && facts === simulation.facts[kindId]) return simulation;
  const steps = reported.map((step) => toStep(step, at));
  return { ...simulation, facts: { ...simulation.facts, [kindId]: facts }, steps: [...simulation.steps, ...steps] };
}

/** The log entry for a consequence of the event at index `at`. */
export function toStep(description: EventDescription, at: number): SimulationStep {
  return {
    ...description,
    text: stripBidiControls(description.text),
    why: stripBidiControls(description.why),
    event: at,
  };
}

function contextOf(
  { index, layers, managed, isQuiet = false }: Simulator,
  simulation: SimulationState,
  event: ScenarioEvent | undefined,
  at: number,
): SimulationContext {
  let offers: Offers | undefined;
  return {
    index,
    simulation,
    managed,
    event,
    at,
    isQuiet,
    offerOf: (elementId, serverId) =>
      (offers ??= resolveOffers(index, layers, simulation)).offerOf(elementId, serverId),
  };
}

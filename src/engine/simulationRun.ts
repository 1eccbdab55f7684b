import { once } from '#core/lazy.ts';
import type { ScenarioEvent, SimulationState } from '#core/model/simulationState.ts';
import { cacheReactions } from '#core/simulation/cacheReactions.ts';
import { simulateNext, simulateStart, type Simulator } from '#core/simulation/simulate.ts';
import type { Steps } from '#core/steps.ts';
import { joinSimulations, type Simulated } from './joinSimulations.ts';

/** A simulated state from which events can continue. */
export interface SimulationRun extends Simulated {
  /** A quiet event writes no log. */
  next(event: ScenarioEvent, at: number, isQuiet: boolean): SimulationRun;
  /** The same state with a cache for quiet events, which all later states share. */
  withCache(): SimulationRun;
}

export function* startRun(simulator: Simulator): Steps<SimulationRun> {
  const inState = (simulation: SimulationState, quiet: () => Simulator): SimulationRun => ({
    index: simulator.index,
    managed: simulator.managed,
    simulation,
    next: (event, at, isQuiet) => inState(simulateNext(isQuiet ? quiet() : simulator, simulation, event, at), quiet),
    withCache: () =>
      inState(
        simulation,
        once(() => cacheReactions(simulator)),
      ),
  });
  return inState(
    yield* simulateStart(simulator),
    once(() => ({ ...simulator, isQuiet: true })),
  );
}

/** Simulates the parts of a group separately. Like a group, a part gets all events from the first that names one of its elements. */
export function joinRuns(
  whole: Simulator,
  parts: readonly SimulationRun[],
  events: readonly ScenarioEvent[] = [],
): SimulationRun {
  return {
    index: whole.index,
    managed: whole.managed,
    simulation: joinSimulations(whole, { events, groups: parts }, whole.behaviors),
    next: (event, at, isQuiet) => {
      const all = [...events, event];
      const isAffected = ({ index }: SimulationRun): boolean =>
        all.some(({ elementId }) => index.get(elementId) !== undefined);
      return joinRuns(
        whole,
        parts.map((part) => (isAffected(part) ? part.next(event, at, isQuiet) : part)),
        all,
      );
    },
    withCache: () =>
      joinRuns(
        whole,
        parts.map((part) => part.withCache()),
        events,
      ),
  };
}

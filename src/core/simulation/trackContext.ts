import { lazyObject, once } from '../lazy.ts';
import { NO_EFFECTS, type Effects } from '../model/defect.ts';
import type { ElementId } from '../model/element.ts';
import type { ScenarioEvent, SimulationState } from '../model/simulationState.ts';
import { resolveOffers } from '../storage/resolveOffers.ts';
import type { SimulationContext } from './behavior.ts';
import type { Read } from './memoizeByReads.ts';
import type { Simulator } from './simulate.ts';

type ReadContext = Read<SimulationContext>;

/** A simulation context without an event log. It reads each scenario-dependent value through `read` on first use, to track dependencies. */
export function trackContext(
  { index, layers, managed, behaviors, effects = NO_EFFECTS }: Simulator,
  read: ReadContext,
): SimulationContext {
  const kindIds = behaviors.map(({ kindId }) => kindId);
  const simulation = trackState(kindIds, effects, read);
  const values = new Map<unknown, unknown>();
  readers.set(simulation, (compute) => {
    if (!values.has(compute))
      values.set(
        compute,
        read((context) => compute(context.simulation)),
      );
    return values.get(compute);
  });
  const offers = once(() => resolveOffers(index, layers, simulation));
  const event = once(() => trackEvent(read));
  return {
    index,
    managed,
    simulation,
    isQuiet: true,
    offerOf: (elementId, serverId) => offers().offerOf(elementId, serverId),
    get event() {
      return event();
    },
    get at() {
      return read(readAt);
    },
  };
}

/** For each tracked state, reads a value of the real state once. */
const readers = new WeakMap<SimulationState, (compute: (simulation: SimulationState) => unknown) => unknown>();

/**
 * Makes a reaction depend on the result of `compute`, and not on all that it reads. A failure that leaves the result as it is, such as that of one of
 * several paths, then needs no new reaction.
 */
export function asOneRead<T extends string | boolean | undefined>(
  compute: (simulation: SimulationState) => T,
): (simulation: SimulationState) => T {
  return (simulation) => {
    const reader = readers.get(simulation);
    return reader ? (reader(compute) as T) : compute(simulation);
  };
}

const readAt = ({ at }: SimulationContext): number => at;

/** Tracks an event's type and element as separate reads, because kinds usually need only the type. */
function trackEvent(read: ReadContext): ScenarioEvent | undefined {
  if (!read(({ event }) => event?.type === 'fail')) return read(({ event }) => event);
  return {
    type: 'fail',
    get elementId() {
      return read(({ event }) => event?.elementId ?? '');
    },
  };
}

function trackState(kindIds: readonly string[], effects: Effects, read: ReadContext): SimulationState {
  const field =
    <K extends keyof SimulationState>(key: K) =>
    () =>
      read(({ simulation }) => simulation[key]);
  const factsOf = (kindId: string) => () => read(({ simulation }) => simulation.facts[kindId]);
  return lazyObject<SimulationState>({
    broken: field('broken'),
    failed: () => trackFailed(read),
    isolations: field('isolations'),
    fenced: field('fenced'),
    revoked: field('revoked'),
    effects: () => effects,
    placements: field('placements'),
    facts: () => lazyObject(Object.fromEntries(kindIds.map((kindId) => [kindId, factsOf(kindId)]))),
    steps: field('steps'),
    isUnsettled: field('isUnsettled'),
  });
}

/** Tracks reads of the failed set: `has` depends on one element, any other use on the whole set. */
function trackFailed(read: ReadContext): ReadonlySet<ElementId> {
  const answers = new Map<ElementId, boolean>();
  const whole = once(() => read(({ simulation }) => simulation.failed));
  return {
    has: (id) => {
      let answer = answers.get(id);
      if (answer === undefined) answers.set(id, (answer = read(({ simulation }) => simulation.failed.has(id))));
      return answer;
    },
    get size() {
      return whole().size;
    },
    forEach: (visit, self) => whole().forEach(visit, self),
    entries: () => whole().entries(),
    keys: () => whole().keys(),
    values: () => whole().values(),
    [Symbol.iterator]: () => whole().values(),
  };
}

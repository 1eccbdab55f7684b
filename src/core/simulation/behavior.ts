import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementId } from '../model/element.ts';
import type { Placement, ScenarioEvent, SimulationState, SimulationStep } from '../model/simulationState.ts';
import type { ManagedResource } from '../resources/managedResource.ts';
import type { Offer } from '../storage/offer.ts';

/** What a kind sees while the world moves on. */
export interface SimulationContext {
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
  readonly managed: readonly ManagedResource[];
  /** The event being worked on; undefined at the start. */
  readonly event: ScenarioEvent | undefined;
  /** Its position in the scenario, -1 at the start. Kinds may be asked several times for one event. */
  readonly at: number;
  /** Nobody reads the steps, so a kind can skip the work that only produces them. */
  readonly isQuiet?: boolean;
  /** Offers in `simulation`. */
  offerOf(elementId: ElementId | undefined, serverId: ElementId): Offer;
}

/** A step as a kind tells it; replay adds the event's position. */
export type EventDescription = Omit<SimulationStep, 'event'>;

/** A kind's new facts and what there is to tell about them. */
export interface Reaction {
  readonly facts: unknown;
  readonly steps: readonly EventDescription[];
}

/** What the cluster manager decided. */
export interface Decision extends Reaction {
  readonly placements: ReadonlyMap<string, Placement>;
  /** Servers to switch off, in order. */
  readonly fence: readonly ElementId[];
  /** All servers that are fenced from storage now. */
  readonly revoked: SimulationState['revoked'];
}

/**
 * How a kind behaves when things fail. For each event replay calls, in this order: `spread` until nothing more falls,
 * `react` of every kind (data layers notice losses and returns), `decide` of the managing kinds (quorum, fencing,
 * placement), `settle` of every kind (data layers follow the new placement). Fencing goes back to `spread`; after
 * `settle` the managers decide again until they leave everything where it is. So these functions may be called several
 * times for one event, and tell nothing new where nothing changed. `conclude` comes once, when all has come to rest: what
 * passes on the way there is not worth telling. Facts are undefined at the first call.
 *
 * `cacheReactions` reuses results, so these functions must depend only on their arguments, and facts must consist of JSON
 * values, maps and sets.
 */
export interface SimulationBehavior {
  /** Elements that stop working together with this one, given all that has failed so far (itself among them). */
  spread?(element: ElementBase, index: DesignIndex, failed: ReadonlySet<ElementId>): readonly ElementId[];
  react?(facts: unknown, context: SimulationContext): Reaction;
  decide?(facts: unknown, context: SimulationContext): Decision;
  settle?(facts: unknown, context: SimulationContext): Reaction;
  conclude?(facts: unknown, context: SimulationContext): Reaction;
  /** The shared elements whose failure affects an element that does not refer to them. */
  dependsOn?(element: ElementBase, shared: DesignIndex): readonly ElementId[];
  /** Joins the facts of independent groups. Required only if the facts are read outside of the simulation. */
  joinFacts?(facts: readonly unknown[]): unknown;
}

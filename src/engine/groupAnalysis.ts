import { memoize, lazyObject, once } from '#core/lazy.ts';
import { NO_DEFECTS, type Defect } from '#core/model/defect.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementCatalog, ElementId } from '#core/model/element.ts';
import type { SimulationStep, ScenarioEvent, SimulationState } from '#core/model/simulationState.ts';
import type { ManagedResource, ResourceManager } from '#core/resources/managedResource.ts';
import type { EventDescription } from '#core/simulation/behavior.ts';
import { toStep, type Simulator } from '#core/simulation/simulate.ts';
import { memoizeSteps, runSteps, type Steps } from '#core/steps.ts';
import type { PathContext, StorageLayers } from '#core/storage/offer.ts';
import { resolveOffers, resolvePaths, type Offers } from '#core/storage/resolveOffers.ts';
import type { Kind, ViewContext } from '#kinds/contract/kind.ts';
import { joinRuns, startRun } from './simulationRun.ts';
import type { SimulationRun } from './simulationRun.ts';
import { spreadDefects, withBans } from './spreadDefects.ts';
import { describeDependencyChanges } from '#kinds/common/index.ts';

export interface AnalysisContext {
  readonly kinds: readonly Kind[];
  readonly catalog: ElementCatalog;
  readonly layers: StorageLayers;
  readonly behaviors: Simulator['behaviors'];
  /** The steps that follow those which the kinds have `logged` for an event. */
  describeChanges(
    states: readonly [before: ViewContext, after: ViewContext],
    event: ScenarioEvent,
    logged: readonly EventDescription[],
  ): readonly EventDescription[];
}

/** The facts about a design, or about one of its groups, that are the same in every scenario. Each is computed on first use. */
export interface Structure {
  readonly design: Design;
  readonly index: DesignIndex;
  readonly paths: PathContext;
  /** The cluster resources. Their ids are unique within `design`; a group's ids may differ from the whole design's ids, which the bundle uses. */
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
}

/** The analysis of one independent group in one simulated state. It depends on nothing outside its own `design`. */
export interface GroupAnalysis extends Structure, ViewContext {
  readonly offers: Offers;
  /** This analysis as the context that the kinds receive. */
  readonly view: ViewContext;
  /** Simulates the state before any event in steps, so that reading it later takes no time. */
  start(): Steps<unknown>;
  /** The group after one more event, at position `at` of the scenario. The result is not cached. */
  after(event: ScenarioEvent, at: number): GroupAnalysis;
  /** Like `after`, for an event or an element's failure, but without an event log. Call only `probe` on the result. */
  probe(cause: ElementId | ScenarioEvent, at: number): GroupAnalysis;
  /** The same state with a cache that speeds up hundreds of `probe` calls. States probed from it share the cache. */
  withProbeCache(): GroupAnalysis;
  /** The group before any event, and without some elements that no other refers to. */
  without(elementIds: ReadonlySet<ElementId>): GroupAnalysis;
}

/** The arguments of `lazyObject` for a structure. Analyses of the same design share them. */
export function lazyStructure(
  { kinds, catalog, layers }: AnalysisContext,
  design: Design,
): { readonly [K in keyof Structure]: () => Structure[K] } {
  const index = once(() => indexDesign(design, catalog));
  const paths = once(() => resolvePaths(index(), layers));
  return {
    design: () => design,
    index,
    paths,
    managed: once(() => kinds.flatMap((kind) => kind.managed?.(index(), paths()) ?? [])),
    managers: once(() => kinds.flatMap((kind) => kind.managers?.(index()) ?? [])),
  };
}

function simulatorOf(
  { layers, behaviors }: AnalysisContext,
  properties: ReturnType<typeof lazyStructure>,
  defects: readonly Defect[] = NO_DEFECTS,
): Simulator {
  const structure = lazyObject<Structure>(properties);
  const effects = spreadDefects(defects, structure);
  return { index: structure.index, managed: withBans(structure.managed, effects), layers, behaviors, effects };
}

const startsIn = memoize((context: AnalysisContext) =>
  memoizeSteps((part: Design) => startRun(simulatorOf(context, lazyStructure(context, part)))),
);

/**
 * Analyzes the design of a group before any event. Its `parts` are connected only by dependencies, which do not affect where anything runs. An
 * edit or an event therefore simulates only its own part.
 */
export function analyzeGroup(
  context: AnalysisContext,
  design: Design,
  parts: readonly Design[] = [],
  defects: readonly Defect[] = NO_DEFECTS,
): GroupAnalysis {
  const structure = lazyStructure(context, design);
  const start = memoizeSteps(function* (): Steps<SimulationRun> {
    const simulator = simulatorOf(context, structure, defects);
    if (parts.length === 0) return yield* startRun(simulator);
    const runs: SimulationRun[] = [];
    for (const part of parts) {
      runs.push(
        yield* defects.length === 0
          ? startsIn(context)(part)
          : startRun(simulatorOf(context, lazyStructure(context, part), defects)),
      );
    }
    return joinRuns(simulator, runs);
  });
  const without = (elementIds: ReadonlySet<ElementId>): GroupAnalysis => {
    const rest = (whole: Design): Design => ({
      ...whole,
      elements: Object.fromEntries(Object.entries(whole.elements).filter(([id]) => !elementIds.has(id))),
    });
    return analyzeGroup(context, rest(design), parts.map(rest), defects);
  };
  return new GroupState(
    { context, structure, start: () => start(design), without },
    once(() => runSteps(start(design))),
    0,
  );
}

/** What all states of a group share. */
interface Group extends Pick<GroupAnalysis, 'start' | 'without'> {
  readonly context: AnalysisContext;
  readonly structure: ReturnType<typeof lazyStructure>;
}

/** A class, because a search creates a state for each of thousands of failures. */
class GroupState implements GroupAnalysis {
  readonly #group: Group;
  readonly #run: () => SimulationRun;
  /** The position of the next event in the scenario. */
  readonly #next: number;
  readonly #statusLog: readonly SimulationStep[];
  #simulation: SimulationState | undefined;
  #offers: Offers | undefined;
  #losses: Map<ElementId, GroupAnalysis> | undefined;

  constructor(group: Group, run: () => SimulationRun, next: number, statusLog: readonly SimulationStep[] = []) {
    this.#group = group;
    this.#run = run;
    this.#next = next;
    this.#statusLog = statusLog;
  }

  get design(): Design {
    return this.#group.structure.design();
  }

  get index(): DesignIndex {
    return this.#group.structure.index();
  }

  get paths(): PathContext {
    return this.#group.structure.paths();
  }

  get managed(): readonly ManagedResource[] {
    return this.#group.structure.managed();
  }

  get managers(): readonly ResourceManager[] {
    return this.#group.structure.managers();
  }

  get simulation(): SimulationState {
    return (this.#simulation ??= withSteps(this.#run().simulation, this.#statusLog));
  }

  get offers(): Offers {
    return (this.#offers ??= resolveOffers(this.index, this.#group.context.layers, this.simulation));
  }

  get view(): ViewContext {
    return this;
  }

  readonly offerOf: ViewContext['offerOf'] = (elementId, serverId) => this.offers.offerOf(elementId, serverId);

  readonly afterLossOf = (elementId: ElementId): GroupAnalysis => {
    const later = this.#losses?.get(elementId) ?? this.after({ type: 'fail', elementId }, this.#next);
    (this.#losses ??= new Map()).set(elementId, later);
    return later;
  };

  start(): Steps<unknown> {
    return this.#group.start();
  }

  after(event: ScenarioEvent, at: number): GroupAnalysis {
    // Computed eagerly, so that the result does not keep a chain of earlier states in memory.
    const run = this.#run().next(event, at, false);
    const later = inState(this.#group, run, at);
    const dependencies = describeDependencyChanges(this, later);
    const logged = [...run.simulation.steps.filter((step) => step.event === at), ...dependencies];
    const changes = [...dependencies, ...this.#group.context.describeChanges([this, later], event, logged)];
    return inState(this.#group, run, at, [...this.#statusLog, ...changes.map((change) => toStep(change, at))]);
  }

  probe(cause: ElementId | ScenarioEvent, at: number): GroupAnalysis {
    const event: ScenarioEvent = typeof cause === 'string' ? { type: 'fail', elementId: cause } : cause;
    return inState(this.#group, this.#run().next(event, at, true), at);
  }

  withProbeCache(): GroupAnalysis {
    const run = once(() => this.#run().withCache());
    return new GroupState(this.#group, run, this.#next, this.#statusLog);
  }

  without(elementIds: ReadonlySet<ElementId>): GroupAnalysis {
    return this.#group.without(elementIds);
  }
}

/** The state after the event at position `at`. */
function inState(group: Group, run: SimulationRun, at: number, statusLog?: readonly SimulationStep[]): GroupAnalysis {
  return new GroupState(group, () => run, at + 1, statusLog);
}

function withSteps(simulation: SimulationState, added: readonly SimulationStep[]): SimulationState {
  if (added.length === 0) return simulation;
  return { ...simulation, steps: [...simulation.steps, ...added].sort((a, b) => a.event - b.event) };
}

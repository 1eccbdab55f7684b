import { memoize, lazyObject, once } from '#core/lazy.ts';
import { NO_DEFECTS, type Defect } from '#core/model/defect.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementCatalog, ElementId } from '#core/model/element.ts';
import type { SimulationStep, ScenarioEvent, SimulationState } from '#core/model/simulationState.ts';
import type { ManagedResource, ResourceManager } from '#core/resources/managedResource.ts';
import type { EventDescription } from '#core/simulation/behavior.ts';
import { toStep, type Simulator } from '#core/simulation/simulate.ts';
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
  memoize((part: Design) => startRun(simulatorOf(context, lazyStructure(context, part)))),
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
  const inState = (
    run: () => SimulationRun,
    nextPosition: number,
    statusLog: readonly SimulationStep[] = [],
  ): GroupAnalysis => {
    const losses = new Map<ElementId, GroupAnalysis>();
    const group: GroupAnalysis = lazyObject<GroupAnalysis>({
      ...structure,
      simulation: () => withSteps(run().simulation, statusLog),
      view: () => group,
      offers: () => resolveOffers(group.index, context.layers, group.simulation),
      offerOf: () => (elementId, serverId) => group.offers.offerOf(elementId, serverId),
      after: () => (event, at) => {
        // Computed eagerly, so that the result does not keep a chain of earlier states in memory.
        const next = run().next(event, at, false);
        const later = inState(() => next, at + 1);
        const dependencies = describeDependencyChanges(group, later);
        const logged = [...next.simulation.steps.filter((step) => step.event === at), ...dependencies];
        const changes = [...dependencies, ...context.describeChanges([group, later], event, logged)];
        return inState(() => next, at + 1, [...statusLog, ...changes.map((change) => toStep(change, at))]);
      },
      probe: () => (cause, at) => {
        const next = run().next(typeof cause === 'string' ? { type: 'fail', elementId: cause } : cause, at, true);
        return inState(() => next, at + 1);
      },
      withProbeCache: () => () =>
        inState(
          once(() => run().withCache()),
          nextPosition,
          statusLog,
        ),
      without: () => (elementIds) => {
        const rest = (whole: Design): Design => ({
          ...whole,
          elements: Object.fromEntries(Object.entries(whole.elements).filter(([id]) => !elementIds.has(id))),
        });
        return analyzeGroup(context, rest(design), parts.map(rest), defects);
      },
      afterLossOf: () => (elementId) => {
        const later = losses.get(elementId) ?? group.after({ type: 'fail', elementId }, nextPosition);
        losses.set(elementId, later);
        return later;
      },
    });
    return group;
  };
  const start = once(() => {
    const simulator = simulatorOf(context, structure, defects);
    return parts.length === 0
      ? startRun(simulator)
      : joinRuns(
          simulator,
          parts.map((part) =>
            defects.length === 0
              ? startsIn(context)(part)
              : startRun(simulatorOf(context, lazyStructure(context, part), defects)),
          ),
        );
  });
  return inState(start, 0);
}

function withSteps(simulation: SimulationState, added: readonly SimulationStep[]): SimulationState {
  if (added.length === 0) return simulation;
  return { ...simulation, steps: [...simulation.steps, ...added].sort((a, b) => a.event - b.event) };
}

import { createKeyedCache } from '#core/keyedCache.ts';
import { lazyObject, memoize, once } from '#core/lazy.ts';
import { NO_DEFECTS, type Defect } from '#core/model/defect.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { NO_EVENTS, type ScenarioEvent, type SimulationState } from '#core/model/simulationState.ts';
import { createSplitter, type Split, type SplitContext } from '#core/model/splitDesign.ts';
import type { Steps } from '#core/steps.ts';
import { resolveOffers, type Offers } from '#core/storage/resolveOffers.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { createSubgroupFinder } from './findSubgroups.ts';
import {
  analyzeGroup,
  lazyStructure,
  type AnalysisContext,
  type GroupAnalysis,
  type Structure,
} from './groupAnalysis.ts';
import { joinSimulations } from './joinSimulations.ts';
import { createVariants } from './varyPlaceholders.ts';

export type { GroupAnalysis };

/**
 * The analysis of a design in one scenario, computed lazily. Per-group results are reused across edits; whole-design properties join them in linear
 * time.
 */
export interface Analysis extends Structure {
  readonly events: readonly ScenarioEvent[];
  /** The findings whose effects are simulated. Rules and generators see the design without them. */
  readonly defects: readonly Defect[];
  /** The same design in another scenario, by default with the same defects. */
  replay(events: readonly ScenarioEvent[], defects?: readonly Defect[]): Analysis;
  /** Another design with the same defects, before any event. */
  startOf(design: Design): Analysis;
  /** The independent groups. The first holds only the shared elements. Each group object is reused until an edit or event affects it. */
  readonly groups: readonly [GroupAnalysis, ...GroupAnalysis[]];
  /** The group that contains an element. For a shared or unknown element, the first group. */
  groupOf(elementId: ElementId): GroupAnalysis;
  /** The state after the events. */
  readonly simulation: SimulationState;
  readonly offers: Offers;
  readonly view: ViewContext;
  /** The same scenario with other values for the placeholders of an imported design. Empty if no value is unknown. */
  readonly variants: readonly Analysis[];
}

/** Simulates the start of each group in steps. A large design needs that before anything reads its state, or else the page would freeze. */
export function* startInSteps(analysis: Analysis): Steps<void> {
  for (const group of analysis.replay(NO_EVENTS).groups) {
    yield;
    yield* group.start();
  }
  yield;
}

/** The same arguments give the same analysis object. */
export type Analyze = (design: Design, events?: readonly ScenarioEvent[], defects?: readonly Defect[]) => Analysis;

/** Creates the cache of analyses. Earlier calls affect only the speed of an analysis, never its result. */
export function createAnalyzer(context: AnalysisContext): Analyze {
  const splitContext: SplitContext = {
    catalog: context.catalog,
    dependsOn: (element, shared) =>
      context.behaviors.flatMap(({ simulation }) => simulation.dependsOn?.(element, shared) ?? []),
  };
  const [findGroups, findSubgroups] = [createSplitter(splitContext), createSubgroupFinder(splitContext)];
  const subgroups = new WeakMap<Design, readonly Design[]>();
  const splitDesign = (design: Design): Split => {
    const split = findGroups(design);
    for (const group of split.groups) {
      if (!subgroups.has(group.design)) subgroups.set(group.design, findSubgroups(design, group));
    }
    return split;
  };
  const healthyGroup = memoize((design: Design) => analyzeGroup(context, design, subgroups.get(design)));
  const defectiveGroups = createKeyedCache<Design, GroupAnalysis>();
  const startOf = (design: Design, defects: readonly Defect[]): GroupAnalysis => {
    const own = defects.filter(({ effect }) => effect?.elementIds.some((id) => Object.hasOwn(design.elements, id)));
    if (own.length === 0) return healthyGroup(design);
    return defectiveGroups(design, [JSON.stringify(own)], () =>
      analyzeGroup(context, design, subgroups.get(design), own),
    );
  };
  const groupsIn = memoize((events: readonly ScenarioEvent[]) =>
    memoize((start: GroupAnalysis) => playScenario(start, events)),
  );
  const varyPlaceholders = createVariants(context.kinds);
  const scenariosOf = memoize((design: Design) => {
    const structure = lazyStructure(context, design);
    const split = once(() => splitDesign(design));
    const variants = once(() => (design.imported ? varyPlaceholders(design, analyze(design).groups) : []));
    const inScenario = (events: readonly ScenarioEvent[], defects: readonly Defect[]): Analysis => {
      const groupIn = (own: Design): GroupAnalysis => groupsIn(events)(startOf(own, defects));
      const analysis: Analysis = lazyObject<Analysis>({
        ...structure,
        events: () => events,
        defects: () => defects,
        replay:
          () =>
          (others, own = defects) =>
            analyze(design, others, own),
        startOf: () => (other) => analyze(other, NO_EVENTS, defects),
        groups: () => [groupIn(split().shared), ...split().groups.map((group) => groupIn(group.design))],
        groupOf: () => (elementId) => groupIn(split().groupOf(elementId)?.design ?? split().shared),
        simulation: () => joinSimulations(analysis, analysis, context.behaviors),
        offers: () => resolveOffers(analysis.index, context.layers, analysis.simulation),
        view: () => viewOf(analysis),
        variants: () => variants().map((variant) => analyze(variant, events, defects)),
      });
      return analysis;
    };
    return memoize((events: readonly ScenarioEvent[]) =>
      memoize((defects: readonly Defect[]) => inScenario(events, defects)),
    );
  });
  const analyze: Analyze = (design, events = NO_EVENTS, defects = NO_DEFECTS) => scenariosOf(design)(events)(defects);
  return analyze;
}

/**
 * A group is simulated only from the first event that names one of its elements. It then gets every event, because events also advance time, which
 * can end a resync.
 */
function playScenario(healthy: GroupAnalysis, events: readonly ScenarioEvent[]): GroupAnalysis {
  const first = events.findIndex(({ elementId }) => Object.hasOwn(healthy.design.elements, elementId));
  return first === -1
    ? healthy
    : events.slice(first).reduce((group, event, at) => group.after(event, first + at), healthy);
}

function viewOf(analysis: Analysis): ViewContext {
  return lazyObject<ViewContext>({
    index: () => analysis.index,
    paths: () => analysis.paths,
    simulation: () => analysis.simulation,
    managed: () => analysis.managed,
    managers: () => analysis.managers,
    offerOf: () => (elementId, serverId) => analysis.offers.offerOf(elementId, serverId),
    afterLossOf: () => (elementId) => analysis.groupOf(elementId).afterLossOf(elementId),
  });
}

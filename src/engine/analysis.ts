import type { Design } from '../core/model/design.ts';
import { indexDesign, type DesignIndex } from '../core/model/designIndex.ts';
import type { ElementCatalog, ElementId } from '../core/model/element.ts';
import type { ScenarioEvent, SimulationState } from '../core/model/simulationState.ts';
import type { ManagedResource, ResourceManager } from '../core/resources/managedResource.ts';
import type { Finding, Rule } from '../core/rules/rule.ts';
import { runRules } from '../core/rules/runRules.ts';
import { simulate, simulateNext, type Simulator } from '../core/simulation/simulate.ts';
import type { PathContext, StorageLayers } from '../core/storage/offer.ts';
import { resolveOffers, resolvePaths, type Offers } from '../core/storage/resolveOffers.ts';
import type { Kind, ViewContext } from '../kinds/contract/kind.ts';

/** Everything that follows from one design and one scenario. Parts are computed when first asked for, and kept. */
export interface Analysis {
  readonly design: Design;
  readonly events: readonly ScenarioEvent[];
  readonly index: DesignIndex;
  readonly paths: PathContext;
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
  /** The world after the events. */
  readonly simulation: SimulationState;
  /** The world after one more event at position `at`; `simulation` is one of this design. */
  follow(simulation: SimulationState, event: ScenarioEvent, at: number): SimulationState;
  readonly offers: Offers;
  /** Judged in good health, whatever the scenario. */
  readonly findings: readonly Finding[];
  readonly view: ViewContext;
}

/** What kinds bring along that an analysis works with. */
interface Parts {
  readonly kinds: readonly Kind[];
  readonly catalog: ElementCatalog;
  readonly layers: StorageLayers;
  readonly rules: readonly Rule[];
}

/**
 * Prepares what follows from a design in a scenario. `healthy` gives the analysis of the same design in which nothing happens;
 * undefined where this is that one.
 */
export function createAnalysis(
  { kinds, catalog, layers, rules }: Parts,
  design: Design,
  events: readonly ScenarioEvent[],
  healthy: (() => Analysis) | undefined,
): Analysis {
  const index = indexDesign(design, catalog);
  const paths = once(() => resolvePaths(index, layers));
  const managed = once(() => kinds.flatMap((kind) => kind.managed?.(index, paths()) ?? []));
  const managers = once(() => kinds.flatMap((kind) => kind.managers?.(index) ?? []));
  const behaviours = kinds.flatMap((kind) =>
    kind.simulation ? [{ kindId: kind.id, simulation: kind.simulation }] : [],
  );
  const engine = once((): Simulator => ({ index, layers, managed: managed(), behaviours }));
  const simulation = once(() => simulate(engine(), events));
  const offers = once(() => resolveOffers(index, layers, simulation()));
  const offerOf: Offers['offerOf'] = (elementId, serverId) => offers().offerOf(elementId, serverId);
  const findings = once((): readonly Finding[] =>
    healthy
      ? healthy().findings
      : runRules(rules, {
          design,
          index,
          simulation: simulation(),
          managed: managed(),
          managers: managers(),
          paths: paths(),
          onCycle: offers().onCycle,
          offerOf,
        }),
  );
  const viewOf = (seen: SimulationState, at: number, lookUp: Offers['offerOf']): ViewContext => {
    const losses = new Map<ElementId, ViewContext>();
    const lose = (elementId: ElementId): ViewContext => {
      const next = simulateNext(engine(), seen, { type: 'fail', elementId }, at);
      const later = resolveOffers(index, layers, next);
      return viewOf(next, at + 1, (id, serverId) => later.offerOf(id, serverId));
    };
    return {
      index,
      paths: paths(),
      simulation: seen,
      managed: managed(),
      managers: managers(),
      offerOf: lookUp,
      afterLossOf: (id) => {
        const known = losses.get(id) ?? lose(id);
        losses.set(id, known);
        return known;
      },
    };
  };
  return {
    design,
    events,
    index,
    get paths() {
      return paths();
    },
    get managed() {
      return managed();
    },
    get managers() {
      return managers();
    },
    get simulation() {
      return simulation();
    },
    follow: (before, event, at) => simulateNext(engine(), before, event, at),
    get offers() {
      return offers();
    },
    get findings() {
      return findings();
    },
    get view(): ViewContext {
      return viewOf(simulation(), events.length, offerOf);
    },
  };
}

/** Makes a value when it is first asked for, and keeps it. */
function once<T>(make: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => (made ??= { value: make() }).value;
}

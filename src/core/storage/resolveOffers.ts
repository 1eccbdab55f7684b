import { memoizeFor } from '../lazy.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementId } from '../model/element.ts';
import type { SimulationState } from '../model/simulationState.ts';
import { findCycles, type Cycles } from './findCycles.ts';
import { noOffer, type Need, type Offer, type PathContext, type StorageLayer, type StorageLayers } from './offer.ts';

/** The access that each element provides to each server in one simulated state. */
export interface Offers {
  offerOf(elementId: ElementId | undefined, serverId: ElementId): Offer;
  /** The elements in a dependency cycle. They provide no access. */
  readonly onCycle: Cycles;
}

type Layer = StorageLayer<ElementBase>;

/** Computes each server's access to storage on demand, and caches it. Cycles are detected first, so the order of queries does not matter. */
export function resolveOffers(index: DesignIndex, layers: StorageLayers, simulation: SimulationState): Offers {
  const onCycle = cyclesIn(index, layers);
  const offerOf: Offers['offerOf'] = memoizePairs((elementId, serverId): Offer => {
    const element = index.get(elementId);
    const layer = element && layerOf(layers, element);
    if (!element || !layer) return noOffer('block', 'No storage is connected.');
    if (onCycle.has(element.id)) return noOffer('block', `${element.name} has a circular storage dependency.`);
    const offer = layer.offer(element, serverId, { index, simulation, offerOf });
    const why = simulation.effects['prevents-start'].get(element.id);
    return why === undefined ? offer : { ...offer, access: 'none', why };
  });
  return { offerOf, onCycle };
}

/** Creates the storage stack queries for configuration and edits: device names, required resources and reachable servers. */
export function resolvePaths(index: DesignIndex, layers: StorageLayers): PathContext {
  const onCycle = cyclesIn(index, layers);
  const layered = (id: ElementId | undefined): { element: ElementBase; layer: Layer } | undefined => {
    const element = index.get(id);
    const layer = element && !onCycle.has(element.id) ? layerOf(layers, element) : undefined;
    return element && layer ? { element, layer } : undefined;
  };
  const paths: PathContext = {
    index,
    systemPath: memoizePairs((id, serverId) => {
      const found = layered(id);
      return found?.layer.systemPath?.(found.element, serverId, paths);
    }),
    needs: (id): readonly Need[] => {
      const found = layered(id);
      if (!found) return [];
      const own = found.layer.needs?.(found.element, index) ?? [];
      if (found.layer.servesOverNetwork) return own;
      return [...found.layer.restsOn(found.element, index).flatMap((below) => paths.needs(below)), ...own];
    },
    reaches: (id) => {
      const found = layered(id);
      return found ? found.layer.reaches(found.element, paths) : [];
    },
    recoveryServers: (id) => {
      const found = layered(id);
      return found?.layer.recoveryServers?.(found.element, paths) ?? [];
    },
    restsOn: (id) => {
      const found = layered(id);
      return found ? found.layer.restsOn(found.element, index) : [];
    },
    sizeOf: (id) => {
      const found = layered(id);
      return found?.layer.size?.(found.element, paths);
    },
  };
  return paths;
}

/** Caches a function of a storage element and a server. */
function memoizePairs<T>(
  compute: (elementId: ElementId | undefined, serverId: ElementId) => T,
): (elementId: ElementId | undefined, serverId: ElementId) => T {
  const cache = new Map<ElementId | undefined, Map<ElementId, T>>();
  return (elementId, serverId) => {
    let byServer = cache.get(elementId);
    if (!byServer) cache.set(elementId, (byServer = new Map()));
    if (!byServer.has(serverId)) byServer.set(serverId, compute(elementId, serverId));
    return byServer.get(serverId) as T;
  };
}

export function layerOf(layers: StorageLayers, element: ElementBase): Layer | undefined {
  return Object.hasOwn(layers, element.type) ? (layers[element.type] as unknown as Layer) : undefined;
}

/** The dependency cycles in the storage stack. They do not depend on the simulated state, so they are found once per design. */
const cyclesIn = memoizeFor((index: DesignIndex, layers: StorageLayers): Cycles =>
  findCycles(index, (id) => {
    const element = index.get(id);
    const layer = element && layerOf(layers, element);
    return element && layer ? layer.restsOn(element, index) : [];
  }),
);

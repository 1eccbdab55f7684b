import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { Address } from '../elements/index.ts';
import { isSeparated } from './isSeparated.ts';
import { wiringOf } from './isConnected.ts';

/** Two servers, and the networks over which they may communicate. */
export interface Link {
  readonly between: readonly [ElementId, ElementId];
  readonly networkIds: readonly ElementId[];
}

/**
 * True if two servers can communicate over one of the networks: it works, and so do their addresses in it. Only failures break a
 * link; if the design specifies no network or address, the link is assumed to exist.
 */
export function isLinked({ between, networkIds }: Link, index: DesignIndex, simulation: SimulationState): boolean {
  const [a, b] = between;
  if (simulation.failed.has(a) || simulation.failed.has(b)) return false;
  const wiring = wiringOf(index, simulation);
  if (a === b || networkIds.length === 0) return !isSeparated(wiring, a, b);
  return networkIds.some(
    (networkId) =>
      !isSeparated(wiring, a, b, networkId) &&
      between.every((serverId) => hasLink(serverId, networkId, index, simulation)),
  );
}

/** True unless the network or the server's link to it has failed. */
export function hasLink(
  serverId: ElementId,
  networkId: ElementId,
  index: DesignIndex,
  simulation: SimulationState,
): boolean {
  if (simulation.failed.has(networkId)) return false;
  const addresses = index.by(Address, 'serverId', serverId).filter((address) => address.networkId === networkId);
  return addresses.length === 0 || addresses.some((address) => !simulation.failed.has(address.id));
}

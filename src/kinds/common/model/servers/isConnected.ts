import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Isolation, SimulationState } from '#core/model/simulationState.ts';
import { Address } from '../elements/index.ts';
import { ANY_CLIENT, isSeparated } from './isSeparated.ts';
import { createKeyedCache } from '#core/keyedCache.ts';

/** The state that decides whether two servers can communicate. */
export interface ConnectivityState {
  readonly index: DesignIndex;
  /** The ids of the failed elements. Empty for the healthy state. */
  readonly failed: ReadonlySet<ElementId>;
  readonly isolations?: readonly Isolation[];
}

/** The same arguments give the same object, so results can be cached for it. */
export function wiringOf(index: DesignIndex, simulation: SimulationState): ConnectivityState {
  const { failed, isolations } = simulation;
  return wirings(failed, [index, isolations], () => ({ index, failed, isolations }));
}

const wirings = createKeyedCache<SimulationState['failed'], ConnectivityState>();

/** True if the server has a working address in the given network (default: any working network). A server without addresses counts as connected. */
export function isOnNetwork(
  { index, failed }: ConnectivityState,
  serverId: ElementId,
  networkId: ElementId | undefined,
): boolean {
  if (serverId === ANY_CLIENT) return networkId === undefined || !failed.has(networkId);
  if (failed.has(serverId)) return false;
  const addresses = index.by(Address, 'serverId', serverId);
  if (networkId === undefined && addresses.length === 0) return true;
  return addresses.some(
    (address) =>
      (networkId === undefined || address.networkId === networkId) &&
      !failed.has(address.id) &&
      !failed.has(address.networkId),
  );
}

/** True if two servers can communicate over the named network, or over any that they share. A running server reaches itself. */
export function isConnected(wiring: ConnectivityState, from: ElementId, to: ElementId, networkId?: ElementId): boolean {
  if (wiring.failed.has(from) || wiring.failed.has(to)) return false;
  if (from === to) return true;
  if (isSeparated(wiring, from, to, networkId)) return false;
  if (networkId !== undefined) return isOnNetwork(wiring, from, networkId) && isOnNetwork(wiring, to, networkId);
  if (from === ANY_CLIENT) return isOnNetwork(wiring, to, undefined);
  const networks = [from, to].map((id) => wiring.index.by(Address, 'serverId', id).map((address) => address.networkId));
  const [fromNetworks = [], toNetworks = []] = networks;
  if (fromNetworks.length === 0 || toNetworks.length === 0) return true;
  return fromNetworks.some((shared) => toNetworks.includes(shared) && isConnected(wiring, from, to, shared));
}

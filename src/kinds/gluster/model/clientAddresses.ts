import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import {
  Address,
  candidateServersOf,
  canonicalAddress,
  externalClientsOf,
  Mount,
  Server,
} from '#kinds/common/index.ts';
import { isAllowEntry, widenPattern } from './allowEntry.ts';
import { Peer, Pool, type GlusterVolume } from './elements.ts';

/** The IP addresses, as the bricks see them, of the servers that mount the volume now or after a failover. */
export function clientAddresses(volume: GlusterVolume, index: DesignIndex): readonly string[] {
  const ids = new Set(index.by(Mount, 'sourceId', volume.id).flatMap(candidateServersOf));
  return [...ids].flatMap((id) => sourceAddressesFor(volume, id, index));
}

/** True for `auth.allow *`, which is also the default of an imported volume. */
export function admitsEveryone({ allow = [] }: GlusterVolume): boolean {
  return allow.some((entry) => widenPattern(entry) === '*');
}

/**
 * The clients that the volume admits besides its mounts, as addresses, subnets, or names that are not those of a server. It omits `*`,
 * because the port of glusterd also manages the pool, and must not be opened to everyone by default.
 */
export function otherClientsOf(volume: GlusterVolume, index: DesignIndex): readonly string[] {
  const entries = [...(volume.allow ?? []).filter(isAllowEntry), ...externalClientsOf(volume, index)];
  const clients = entries.flatMap((entry) => {
    const server = index.all(Server).find(({ hostName }) => hostName === entry);
    return server ? sourceAddressesFor(volume, server.id, index) : widenPattern(entry);
  });
  return [...new Set(clients)].filter((client) => client !== '*');
}

/**
 * A server's source addresses toward the bricks: its addresses in the pool's network, or else the address of its hostname. A pool that names no
 * network is reached where the hostnames of its peers lead.
 */
export function sourceAddressesFor(volume: GlusterVolume, serverId: ElementId, index: DesignIndex): readonly string[] {
  const named = index.find(Pool, volume.poolId)?.networkId;
  if (named !== undefined) return addressesIn(named, serverId, index);
  const networkIds = index
    .by(Peer, 'poolId', volume.poolId)
    .map((peer) => canonicalAddress(index, peer.serverId)?.networkId);
  const reached = networkIds.length > 0 ? [...new Set(networkIds)] : [undefined];
  return [...new Set(reached.flatMap((networkId) => addressesIn(networkId, serverId, index)))];
}

/** A server's addresses in a network or, if it has none there, the address that its hostname resolves to. */
export function addressesIn(
  networkId: ElementId | undefined,
  serverId: ElementId,
  index: DesignIndex,
): readonly string[] {
  const inside = index.by(Address, 'serverId', serverId).filter((address) => address.networkId === networkId);
  const used = inside.length > 0 ? inside : [canonicalAddress(index, serverId)];
  return used.flatMap((address) => (address && isIpAddress(address.ip) ? [address.ip] : []));
}

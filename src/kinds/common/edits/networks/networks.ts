import { firstUnclaimed, isUnclaimed } from '#core/claims/allocate.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { firstFree, firstUnusedName } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { defaultSubnet, FIRST_HOST, nextAddress, nextAddressAfter } from '#core/network/addressAllocation.ts';
import { parseSubnet, isInSubnet } from '#core/network/subnet.ts';
import { NETWORK_SUBNET, SERVER_ADDRESS } from '../../model/claims.ts';
import { Address, Network } from '../../model/elements/index.ts';
import { HOST_NAMES } from '../../model/namespaces.ts';
import { routedSubnetAt } from '../../model/servers/subnets.ts';

type Purpose = Network['purpose'];

/** The name and subnets of new networks, by purpose. Client networks get the documentation ranges of RFC 5737. */
const NEW_NETWORKS: Readonly<Record<Purpose, { readonly name: string; readonly cidr: (at: number) => string }>> = {
  client: {
    name: 'client',
    cidr: (at) => ['192.0.2.0/24', '198.51.100.0/24', '203.0.113.0/24'][at] ?? `10.20.${at}.0/24`,
  },
  replication: { name: 'replication', cidr: (at) => `10.1.${at + 1}.0/24` },
  cluster: { name: 'ring', cidr: (at) => `10.2.${at + 1}.0/24` },
  management: { name: 'management', cidr: (at) => `10.3.${at + 1}.0/24` },
  storage: { name: 'storage', cidr: (at) => `10.10.${at + 1}.0/24` },
};

/** The subnets of the first three new networks of each purpose. */
const DEFAULT_SUBNETS = new Set(Object.values(NEW_NETWORKS).flatMap(({ cidr }) => [0, 1, 2].map(cidr)));

/** True for a subnet that new networks get. */
export function isDefaultSubnet(cidr: string): boolean {
  return DEFAULT_SUBNETS.has(cidr);
}

/** True if the address looks auto-assigned: in a default subnet, within about `count` host numbers from `first`. */
export function isDefaultAddress(ip: string, count: number, first = FIRST_HOST): boolean {
  const offset = Number(ip.split('.')[3]) - first;
  // Deleted elements leave gaps in the numbering.
  return isDefaultSubnet(defaultSubnet(ip) ?? '') && offset >= 0 && offset < count + 5;
}

/** Adds a network with a subnet that no other network has. */
export function addNetwork(builder: EditBuilder, purpose: Purpose): Network {
  const networks = builder.index.all(Network);
  const { name, cidr } = NEW_NETWORKS[purpose];
  const names = networks.map((network) => network.name);
  return builder.add(
    Network,
    firstFree(names, (at) => (at === 0 ? name : `${name}-${at + 1}`)),
    { cidr: freeSubnet(builder.index, cidr), purpose },
  );
}

/** The first subnet of a series, or one in 172.16.0.0/12 if a larger network covers the series. */
function freeSubnet(index: DesignIndex, series: (at: number) => string): string {
  const cidr = firstUnclaimed(index, NETWORK_SUBNET, series);
  if (parseSubnet(cidr) && isUnclaimed(index, NETWORK_SUBNET, cidr)) return cidr;
  return firstUnclaimed(index, NETWORK_SUBNET, (at) => `172.${16 + (at >> 8)}.${at % 256}.0/24`);
}

/** Gives a server an address in a network, unless it has one, or the subnet is full or invalid. */
export function assignAddress(builder: EditBuilder, serverId: ElementId, networkId: ElementId): void {
  createAddressAssigner(builder.index)(builder, serverId, networkId);
}

/** Returns an `assignAddress` for many servers. It reads only `index`, so nothing else may add an address while it is in use. */
export function createAddressAssigner(index: DesignIndex): typeof assignAddress {
  const [taken, joined] = [new Set<string>(), new Set<string>()];
  const lastIps = new Map<Pick<Network, 'cidr'>, string>();
  const isFree = (ip: string): boolean => !taken.has(ip) && isUnclaimed(index, SERVER_ADDRESS, ip);
  return (builder, serverId, networkId) => {
    const network = routedSubnetAt(serverId, networkId, index) ?? index.find(Network, networkId);
    if (!network || hasAddress(index, serverId, networkId) || joined.has(`${serverId} ${networkId}`)) return;
    // The address continues that of the last server.
    const last =
      lastIps.get(network) ??
      index.by(Address, 'networkId', networkId).findLast((one) => isInSubnet(one.ip, network.cidr))?.ip;
    const ip = last === undefined ? nextAddress(network.cidr, isFree) : nextAddressAfter(last, network.cidr, isFree);
    if (ip === undefined) return;
    builder.add(Address, ip, { serverId, networkId, ip });
    taken.add(ip);
    joined.add(`${serverId} ${networkId}`);
    lastIps.set(network, ip);
  };
}

export function hasAddress(index: DesignIndex, serverId: ElementId, networkId: ElementId): boolean {
  return index.by(Address, 'serverId', serverId).some((address) => address.networkId === networkId);
}

/** The networks that can carry the traffic of each purpose, best first. */
const SUBSTITUTES: Readonly<Record<Purpose, readonly Purpose[]>> = {
  client: ['client'],
  management: ['management'],
  replication: ['replication', 'storage', 'cluster', 'client'],
  storage: ['storage', 'replication', 'client', 'cluster'],
  cluster: ['cluster', 'replication', 'client', 'storage'],
};

/** The networks that an edit may choose. The network of a SAN switch is a fabric, which carries only iSCSI. */
export function openNetworks(index: DesignIndex): readonly Network[] {
  return index
    .all(Network)
    .filter(({ id }) => index.referrers(id).every(({ element }) => element.type !== 'san-switch'));
}

/** The networks in which all these servers have addresses, and which can serve a purpose, best first. */
export function sharedNetworks(
  index: DesignIndex,
  purpose: Purpose,
  serverIds: readonly ElementId[],
): readonly Network[] {
  const shared = openNetworks(index).filter(
    ({ id }) => serverIds.length > 0 && serverIds.every((serverId) => hasAddress(index, serverId, id)),
  );
  return SUBSTITUTES[purpose].flatMap((wanted) => shared.filter((network) => network.purpose === wanted));
}

/**
 * Like `sharedNetworks`, but only those in which the user has given one of the servers its address. A given subnet is enough if the design has no
 * network for the purpose. In that case, no servers means all that have an address, because any of them may follow.
 */
export function realNetworks(
  index: DesignIndex,
  purpose: Purpose,
  serverIds: readonly ElementId[],
): readonly Network[] {
  const isLacking = openNetworks(index).every((network) => network.purpose !== purpose);
  const ids = new Set(serverIds.length === 0 && isLacking ? index.all(Address).map((one) => one.serverId) : serverIds);
  return sharedNetworks(index, purpose, [...ids]).filter((network) => {
    const isGiven = (element: Network | Address, field: string, value: string): boolean => {
      const origin = element.valueOrigins?.[field];
      // Older files record no origins, but their made-up addresses are in the default subnets.
      return origin ? origin !== `example:${value}` : element.imported !== undefined || !isDefaultSubnet(network.cidr);
    };
    return (
      (isLacking && serverIds.length > 0 && isGiven(network, 'cidr', network.cidr)) ||
      index.by(Address, 'networkId', network.id).some((one) => ids.has(one.serverId) && isGiven(one, 'ip', one.ip))
    );
  });
}

/**
 * Returns a network for a purpose, and gives each server an address in it. Servers that share a real network get no made-up one, even if it has
 * another purpose. The checks then report what sharing it costs.
 */
export function joinNetwork(builder: EditBuilder, purpose: Purpose, serverIds: readonly ElementId[]): Network {
  const { index } = builder;
  const network =
    sharedNetworks(index, purpose, serverIds).find((one) => one.purpose === purpose) ??
    realNetworks(index, purpose, serverIds)[0] ??
    openNetworks(index).find((one) => one.purpose === purpose) ??
    addNetwork(builder, purpose);
  for (const serverId of serverIds) assignAddress(builder, serverId, network.id);
  return network;
}

/** The next address in a network that neither servers nor devices have; undefined if there is none. */
export function nextFreeAddress(
  index: DesignIndex,
  network: Pick<Network, 'cidr'> | undefined,
  from?: number,
): string | undefined {
  return network && nextAddress(network.cidr, (ip) => isUnclaimed(index, SERVER_ADDRESS, ip), from);
}

/** An unused hostname: alice, bob, charlie, then server-4, server-5 … */
export function nextFreeHostName(
  index: DesignIndex,
  names: readonly string[] = ['alice', 'bob', 'charlie'],
  stem = 'server',
): string {
  return firstUnusedName(index, (at) => names[at] ?? `${stem}-${at + 1}`, HOST_NAMES);
}

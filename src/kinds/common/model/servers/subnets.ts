import type { ElementId, ElementBase } from '#core/model/element.ts';
import type { Network } from '../elements/index.ts';
import { Address, Subnet } from '../elements/index.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { locationsOf } from './failureDomains.ts';
import { isInSubnet } from '#core/network/subnet.ts';

/** An element of any kind with an address in a network. */
export interface Addressed extends ElementBase {
  readonly networkId?: ElementId | undefined;
  readonly ip: string;
}

/** The network itself, which stands for its main subnet, and its routed subnets. */
export function subnetsOfNetwork(network: Network, index: DesignIndex): readonly (Network | Subnet)[] {
  return [network, ...index.by(Subnet, 'networkId', network.id)];
}

/** The routed subnet in which a server or device is: that of its location, or else one without a location that has its address. */
export function routedSubnetAt(
  placeId: ElementId | undefined,
  networkId: ElementId,
  index: DesignIndex,
): Subnet | undefined {
  const [all, place] = [index.by(Subnet, 'networkId', networkId), index.get(placeId)];
  if (all.length === 0 || !place) return undefined;
  // Which of several at one location applies must not depend on their order.
  const subnets = all.toSorted((a, b) => `${a.cidr} ${a.name}`.localeCompare(`${b.cidr} ${b.name}`, 'en'));
  const [located] = locationsOf(place, index).flatMap(({ id }) =>
    subnets.filter(({ locationId }) => locationId === id),
  );
  const ips = [place, ...index.by(Address, 'serverId', place.id)].map((one) => ('ip' in one ? String(one.ip) : ''));
  return (
    located ??
    subnets.find(({ locationId, cidr }) => locationId === undefined && ips.some((ip) => isInSubnet(ip, cidr)))
  );
}

/** The routed subnets whose links carry the traffic among some servers or devices. */
export function linksBetween(
  placeIds: readonly ElementId[],
  networkId: ElementId,
  index: DesignIndex,
): readonly Subnet[] {
  const subnets = new Set(placeIds.map((id) => routedSubnetAt(id, networkId, index)));
  return subnets.size > 1 ? [...subnets].filter((one) => one !== undefined) : [];
}

/** The network with the lowest speed and the longest round trip among some servers. */
export function networkBetween(network: Network, serverIds: readonly ElementId[], index: DesignIndex): Network {
  const links = linksBetween(serverIds, network.id, index);
  if (links.length === 0) return network;
  const [speed] = [network, ...links].flatMap((one) => one.speed ?? []).sort((a, b) => a - b);
  const [longest, second = 0] = links.flatMap((one) => one.roundTrip ?? []).sort((a, b) => b - a);
  return {
    ...network,
    speed,
    roundTrip: longest === undefined ? network.roundTrip : Math.max(network.roundTrip ?? 0, longest + second),
  };
}

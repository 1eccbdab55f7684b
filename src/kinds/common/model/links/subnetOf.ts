import type { Addressed } from '../servers/subnets.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Address, Subnet, Network } from '../elements/index.ts';
import { isA } from '#core/model/element.ts';
import { FloatingAddress } from '../services/floatingAddresses.ts';
import { serversOfAddress } from './links.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import { routedSubnetAt } from '../servers/subnets.ts';

/** The subnet in which the address of an element belongs. That of a virtual IP address is the one of its preferred server. */
export function subnetOf(element: Addressed, index: DesignIndex): Network | Subnet | undefined {
  const network = index.find(Network, element.networkId);
  if (!network || index.all(Subnet).length === 0) return network;
  const placeId = isA(Address, element)
    ? element.serverId
    : isA(FloatingAddress, element)
      ? (serversOfAddress(element, index)[0] ?? containerMembers(index).get(element.clusterId ?? '')?.[0])
      : element.id;
  return routedSubnetAt(placeId, network.id, index) ?? network;
}

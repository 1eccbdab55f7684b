import type { DesignIndex } from '#core/model/designIndex.ts';
import { Address, isBonded, type Network } from '#kinds/common/index.ts';
import { Replica, type Resource } from './elements.ts';

/** True if each server of the resource is connected to the network with a bond. */
export function hasBondedLinks(resource: Resource, network: Network, index: DesignIndex): boolean {
  const links = index
    .by(Replica, 'resourceId', resource.id)
    .map(({ serverId }) => index.by(Address, 'serverId', serverId).find(({ networkId }) => networkId === network.id));
  return links.length > 0 && links.every((link) => link !== undefined && isBonded(link, index));
}

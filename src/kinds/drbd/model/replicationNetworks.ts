import type { DesignIndex } from '#core/model/designIndex.ts';
import { networkBetween, Network } from '#kinds/common/index.ts';
import type { Resource } from './elements.ts';
import { usedNetworkIds } from './usedNetworkIds.ts';
import { diskfulReplicas } from './diskfulReplicas.ts';

/** The networks that a resource replicates over, one path per network. DRBD 8.4 uses only the first (drbd.conf(5), path). */
export function replicationNetworks(resource: Resource, index: DesignIndex): readonly Network[] {
  const serverIds = diskfulReplicas(resource.id, index).map(({ serverId }) => serverId);
  return [...new Set(usedNetworkIds(resource))]
    .flatMap((id) => index.find(Network, id) ?? [])
    .map((network) => networkBetween(network, serverIds, index));
}

import type { Connection } from '#core/model/connection.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { Address } from '#kinds/common/index.ts';
import { Replica, Resource } from './elements.ts';
import { usedNetworkIds } from './usedNetworkIds.ts';
import { remoteCopiesOf } from './remoteCopies.ts';

/** One connection for each replica, from its peers. */
export function connections(index: DesignIndex): readonly Connection[] {
  return index.all(Resource).flatMap((resource) => {
    const serverIds = [...index.by(Replica, 'resourceId', resource.id), ...remoteCopiesOf(resource.id, index)].map(
      ({ serverId }) => serverId,
    );
    return serverIds.map((serverId) => ({
      from: serverIds.filter((id) => id !== serverId).map((id) => formatName(index, id)),
      to: `DRBD ${resource.name} on ${formatName(index, serverId)}`,
      addresses: index
        .by(Address, 'serverId', serverId)
        .flatMap(({ networkId, ip }) => (usedNetworkIds(resource).includes(networkId) ? ip : [])),
      ports: [String(resource.port)],
    }));
  });
}

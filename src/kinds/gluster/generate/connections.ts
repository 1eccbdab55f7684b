import type { Connection } from '#core/model/connection.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { addressesIn, clientAddresses, otherClientsOf } from '../model/clientAddresses.ts';
import { Brick, GlusterVolume, Pool } from '../model/elements.ts';
import { brickPorts, GLUSTERD_PORT } from '../model/ports.ts';

/** One connection for each volume, from its clients and from the servers of its bricks, which heal each other. */
export function connections(index: DesignIndex): readonly Connection[] {
  return index.all(GlusterVolume).map((volume) => {
    const pool = index.find(Pool, volume.poolId);
    const hostIds = index.by(Brick, 'volumeId', volume.id).map(({ serverId }) => serverId);
    const clientIds = index.by(Mount, 'sourceId', volume.id).flatMap(candidateServersOf);
    const { first, last } = brickPorts(pool);
    return {
      from: [
        ...[...clientIds, ...hostIds].map((id) => formatName(index, id)),
        ...otherClientsOf(volume, index).filter((one) => !clientAddresses(volume, index).includes(one)),
      ],
      to: `GlusterFS ${volume.name}`,
      addresses: hostIds.flatMap((id) => addressesIn(pool?.networkId, id, index)),
      ports: [GLUSTERD_PORT, first === last ? `${first}` : `${first}-${last}`],
    };
  });
}

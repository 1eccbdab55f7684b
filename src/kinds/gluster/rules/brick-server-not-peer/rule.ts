import { nextOrder, putElement, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address } from '#kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/brick-server-not-peer',
  title: 'Brick on a server outside the trusted storage pool',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Add the server to the pool.',
  sources: [
    {
      title: 'Gluster docs, Managing trusted storage pools',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Storage-Pools/',
    },
  ],
  appliesTo: [Brick],
  check(brick, { index }) {
    const volume = index.find(GlusterVolume, brick.volumeId);
    const peers = index.by(Peer, 'serverId', brick.serverId);
    if (!volume || peers.some(({ poolId }) => poolId === volume.poolId)) return [];
    const server = formatName(index, brick.serverId);
    return [
      {
        message: `${formatQualifiedName(brick, index)} is on ${server}, which is not a peer of ${formatName(index, volume.poolId)}.`,
        related: [brick.serverId, volume.poolId],
        fix:
          peers.length === 0 && isInReach(brick.serverId, volume.poolId, index) && !makesRiskyPair(volume.poolId, index)
            ? {
                label: `Add ${server} to ${formatName(index, volume.poolId)}`,
                edit: addPeer(volume.poolId, brick.serverId),
              }
            : undefined,
      },
    ];
  },
});

/** True if the server has an address on the pool's network, which a peer needs, or if the pool specifies no network. */
function isInReach(serverId: ElementId, poolId: ElementId, index: DesignIndex): boolean {
  const networkId = index.find(Pool, poolId)?.networkId;
  return (
    networkId === undefined ||
    index.by(Address, 'serverId', serverId).some((address) => address.networkId === networkId)
  );
}

/** True if adding a peer would give a pool of two with server quorum, which stops all bricks when either fails. A fix cannot choose a third. */
function makesRiskyPair(poolId: ElementId, index: DesignIndex): boolean {
  return (
    index.by(Peer, 'poolId', poolId).length === 1 &&
    index.by(GlusterVolume, 'poolId', poolId).some(({ serverQuorum }) => serverQuorum === 'on')
  );
}

function addPeer(poolId: ElementId, serverId: ElementId): Edit {
  return (design, newId) => {
    const server = design.elements[serverId];
    const isPeer = Object.values(design.elements).some(
      (element) => isA(Peer, element) && element.serverId === serverId,
    );
    if (!server || !design.elements[poolId] || isPeer) return design;
    const order = nextOrder(design);
    return putElement<Peer>(design, {
      id: newId('gluster-peer'),
      type: 'gluster-peer',
      name: server.name,
      order,
      poolId,
      serverId,
    });
  };
}

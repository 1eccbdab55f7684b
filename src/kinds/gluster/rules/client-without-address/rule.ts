import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, candidateServersOf, isConnected, Mount, offerAddresses } from '#kinds/common/index.ts';
import { Brick, GlusterVolume, Pool } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/client-without-address',
  title: 'Client cannot reach the bricks',
  severity: 'error',
  remedy: 'Give the server an address on the network of the pool.',
  sources: [
    {
      title: 'Gluster docs, Setting up clients',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Clients/',
    },
  ],
  field: 'sourceId',
  appliesTo: [Mount],
  check(mount, { index }) {
    const volume = index.find(GlusterVolume, mount.sourceId);
    if (!volume) return [];
    const networkId = index.find(Pool, volume.poolId)?.networkId;
    const strangers = candidateServersOf(mount).filter((serverId) =>
      networkId === undefined ? !reachesAll(serverId, volume, index) : !isAt(serverId, networkId, index),
    );
    if (strangers.length === 0) return [];
    return [
      {
        message: `${volume.name} is mounted on ${formatNames(strangers.map((id) => index.get(id)))}, but no client address is configured on ${networkId === undefined ? 'a network shared with each brick' : `${formatName(index, networkId)}, the network of its bricks`}.`,
        related: [volume.id, ...strangers],
        suggestions: offerAddresses(strangers, [networkId], index),
      },
    ];
  },
});

function isAt(serverId: ElementId, networkId: ElementId, index: DesignIndex): boolean {
  return index.by(Address, 'serverId', serverId).some((address) => address.networkId === networkId);
}

/** True if the client can reach every brick server over any network. A client that cannot reach one brick writes only to the others. */
function reachesAll(serverId: ElementId, volume: GlusterVolume, index: DesignIndex): boolean {
  const serverIds = brickServers(index).get(volume.id) ?? [];
  return serverIds.every((id) => isConnected({ index, failed: NOTHING }, serverId, id));
}

const NOTHING: ReadonlySet<ElementId> = new Set();

const brickServers = memoize((index: DesignIndex) => {
  const servers = new Map<ElementId, Set<ElementId>>();
  for (const { volumeId, serverId } of index.all(Brick)) {
    const known = servers.get(volumeId);
    if (known) known.add(serverId);
    else servers.set(volumeId, new Set([serverId]));
  }
  return new Map([...servers].map(([id, serverIds]) => [id, [...serverIds]]));
});

import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatName, formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Peer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/server-in-two-pools',
  title: 'A server in two pools',
  severity: 'error',
  remedy: 'Leave each server in one pool, once.',
  sources: [
    {
      title: 'Gluster docs, Managing trusted storage pools',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Storage-Pools/',
    },
  ],
  appliesTo: [Peer],
  check(peer, { index }) {
    const others = findSharers(peer, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${formatName(index, peer.serverId)} is a peer of ${formatName(index, peer.poolId)} and again of ${formatNames(others.map(({ poolId }) => index.get(poolId)))}.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Peer, ({ serverId }) => [serverId]);

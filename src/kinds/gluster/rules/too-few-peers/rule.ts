import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Peer, Pool } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/too-few-peers',
  title: 'A pool without a second server',
  severity: 'error',
  labSeverity: 'warning',
  remedy: 'Add further servers to the pool.',
  sources: [
    {
      title: 'Gluster docs, Managing trusted storage pools',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Storage-Pools/',
    },
  ],
  appliesTo: [Pool],
  check(pool, { index }) {
    const peers = index.by(Peer, 'poolId', pool.id);
    if (peers.length >= 2) return [];
    return [
      {
        message: `${pool.name} has ${peers.length === 0 ? 'no server' : `one server, ${formatNames(peers.map(({ serverId }) => index.get(serverId)))}`}: nothing is redundant.`,
        related: peers.map(({ id }) => id),
      },
    ];
  },
});

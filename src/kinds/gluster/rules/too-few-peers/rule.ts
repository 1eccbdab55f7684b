import { suggest } from '#core/rules/suggest.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { addServerTo } from '../../edits/drop.ts';
import { Peer, Pool } from '../../model/elements.ts';
import { causeInEmptyPool } from '../causeInEmptyPool.ts';

export const rule = defineRule({
  id: 'gluster/too-few-peers',
  title: 'Trusted storage pool has fewer than two servers',
  severity: 'error',
  labSeverity: 'warning',
  remedy: 'Add more servers to the pool.',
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
        message: `${pool.name} has ${peers.length === 0 ? 'no servers' : `only one server, ${formatNames(peers.map(({ serverId }) => index.get(serverId)))}`}, so it provides no redundancy.`,
        related: peers.map(({ id }) => id),
        ...causeInEmptyPool(pool.id, index),
        suggestions: suggest(addServerTo(pool, index)),
      },
    ];
  },
});

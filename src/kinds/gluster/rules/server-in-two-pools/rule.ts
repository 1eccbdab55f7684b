import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { PEER_SERVER } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'gluster/server-in-two-pools',
  title: 'Server belongs to two trusted storage pools',
  severity: 'error',
  remedy: 'Keep only one pool membership for each server.',
  sources: [
    {
      title: 'Gluster docs, Managing trusted storage pools',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Storage-Pools/',
    },
  ],
  field: 'serverId',
  claims: [PEER_SERVER],
  message: (peer, { others, index }) =>
    `${formatName(index, peer.serverId)} is a peer of ${formatName(index, peer.poolId)} and has another membership in ${formatNames(others.map((other) => index.parentOf(other)))}.`,
});

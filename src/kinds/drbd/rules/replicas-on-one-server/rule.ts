import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { REPLICA_SERVER } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/replicas-on-one-server',
  title: 'Two replicas on the same server',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Move one replica to another server.',
  sources: [
    {
      title: "DRBD user's guide, fundamentals",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#ch-fundamentals',
    },
    { title: 'drbd.conf(5), on' },
  ],
  field: 'serverId',
  claims: [REPLICA_SERVER],
  message: ({ name, serverId, resourceId }, { names, index }) =>
    `${name} shares the server ${formatName(index, serverId)} with ${names}, so these replicas provide no redundancy for ${formatName(index, resourceId)}.`,
});

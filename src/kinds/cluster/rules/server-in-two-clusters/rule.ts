import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { MEMBER_SERVER } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'cluster/server-in-two-clusters',
  title: 'Server belongs to two clusters',
  severity: 'error',
  remedy: 'Keep only one cluster membership for each server.',
  sources: [{ title: 'corosync(8)' }],
  field: 'serverId',
  claims: [MEMBER_SERVER],
  message: (member, { others, index }) =>
    `${formatName(index, member.serverId)} is a node of ${formatName(index, member.clusterId)} and has another membership in ${formatNames(others.map((other) => index.parentOf(other)))}.`,
});

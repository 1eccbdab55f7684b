import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { MEMBER_NODE_ID } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';

export const rule = defineConflictRule({
  id: 'cluster/node-id-duplicate',
  title: 'Duplicate Corosync node ID',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'clusterId',
  remedy: 'Assign a unique node ID to each node in the cluster.',
  sources: [{ title: 'corosync.conf(5), nodeid' }],
  claims: [MEMBER_NODE_ID],
  originFields: ['member.nodeId'],
  reports: ({ own }, index) => !isUnderReactor(own.element, index),
  fix: (member, index) => ({
    label: `Assign an unused node ID to ${member.name}`,
    edit: takeFreeNumber(member, MEMBER_NODE_ID, [1, 65_535], index),
  }),
});

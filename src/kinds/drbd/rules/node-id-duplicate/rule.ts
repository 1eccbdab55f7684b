import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { REPLICA_NODE_ID } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/node-id-duplicate',
  title: 'Duplicate DRBD node ID',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Assign a unique node ID to each replica of the resource.',
  sources: [{ title: 'drbd.conf(5), node-id' }],
  claims: [REPLICA_NODE_ID],
  originFields: ['drbd-replica.nodeId'],
  fix: (replica, index) => ({
    label: `Assign an unused node ID to ${replica.name}`,
    edit: takeFreeNumber(replica, REPLICA_NODE_ID, [0, 31], index),
  }),
});

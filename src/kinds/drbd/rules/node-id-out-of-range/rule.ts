import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { REPLICA_NODE_ID } from '../../model/claims.ts';
import { Replica } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/node-id-out-of-range',
  title: 'DRBD node ID out of range',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Choose a node ID from 0 to 31.',
  sources: [{ title: 'drbd.conf(5), node-id' }],
  appliesTo: [Replica],
  check(replica, { index }) {
    if (replica.nodeId <= 31) return [];
    return [
      {
        message: `${replica.name} has the node ID ${replica.nodeId}, but DRBD supports only 0 to 31.`,
        fix: {
          label: `Assign an unused node ID to ${replica.name}`,
          edit: takeFreeNumber(replica, REPLICA_NODE_ID, [0, 31], index),
        },
      },
    ];
  },
});

import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Replica } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/node-id-duplicate',
  title: 'Duplicate DRBD node ID',
  severity: 'error',
  remedy: 'Assign a unique node ID to each replica of the resource.',
  sources: [{ title: 'drbd.conf(5), node-id' }],
  appliesTo: [Replica],
  originFields: ['drbd-replica.nodeId'],
  check(replica, { index }) {
    const others = findSameNodeId(replica, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${replica.name} has the node ID ${replica.nodeId}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused node ID to ${replica.name}`,
          edit: takeFreeNumber({
            type: Replica,
            element: replica,
            field: 'nodeId',
            least: 0,
            most: 31,
            isRival: ({ resourceId }) => resourceId === replica.resourceId,
          }),
        },
      },
    ];
  },
});

const findSameNodeId = findDuplicates(Replica, ({ resourceId, nodeId }) => [`${resourceId} ${nodeId}`]);

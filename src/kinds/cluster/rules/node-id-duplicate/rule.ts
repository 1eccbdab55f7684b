import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Member } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/node-id-duplicate',
  title: 'Duplicate Corosync node ID',
  severity: 'error',
  remedy: 'Assign a unique node ID to each node in the cluster.',
  sources: [{ title: 'corosync.conf(5), nodeid' }],
  appliesTo: [Member],
  originFields: ['member.nodeId'],
  check(member, { index }) {
    const others = findSharers(member, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${member.name} has the node ID ${member.nodeId}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused node ID to ${member.name}`,
          edit: takeFreeNumber({
            type: Member,
            element: member,
            field: 'nodeId',
            least: 1,
            most: 65_535,
            isRival: ({ clusterId }) => clusterId === member.clusterId,
          }),
        },
      },
    ];
  },
});

const findSharers = findDuplicates(Member, ({ clusterId, nodeId }) => [`${clusterId} ${nodeId}`]);

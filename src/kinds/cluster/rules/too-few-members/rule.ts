import { formatNames } from '#core/rules/formatNames.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/too-few-members',
  title: 'Cluster has fewer than two nodes',
  severity: 'warning',
  remedy: 'Add a second server to the cluster.',
  sources: [{ title: 'Clusters from Scratch, introduction' }],
  appliesTo: [Cluster],
  check(cluster, { index }) {
    const members = membersByName(cluster.id, index);
    if (members.length >= 2) return [];
    const who =
      members.length === 0
        ? 'no nodes'
        : `only one node, ${formatNames(members.map(({ serverId }) => index.get(serverId)))}`;
    return [
      {
        message: `${cluster.name} has ${who}, so failover is not possible.`,
        related: members.map(({ id }) => id),
        gestures: [{ drop: { new: 'server' }, to: cluster.id }],
      },
    ];
  },
});

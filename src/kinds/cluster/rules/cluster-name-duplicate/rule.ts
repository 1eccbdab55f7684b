import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Cluster } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'cluster/cluster-name-duplicate',
  title: 'Duplicate cluster name',
  severity: 'error',
  remedy: 'Assign a unique name to each cluster.',
  sources: [{ title: 'corosync.conf(5), cluster_name' }, { title: 'gfs2(5)' }],
  field: 'clusterName',
  appliesTo: [Cluster],
  originFields: ['cluster.clusterName'],
  scope: 'design',
  check(cluster, { index }) {
    const others = findSharers(cluster, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${cluster.name} has the cluster name ${cluster.clusterName}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Cluster, ({ clusterName }) => (clusterName === '' ? [] : [clusterName]));

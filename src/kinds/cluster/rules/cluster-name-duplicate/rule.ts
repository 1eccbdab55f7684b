import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { CLUSTER_NAME } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'cluster/cluster-name-duplicate',
  title: 'Duplicate cluster name',
  severity: 'error',
  remedy: 'Assign a unique name to each cluster.',
  sources: [{ title: 'corosync.conf(5), cluster_name' }, { title: 'gfs2(5)' }],
  field: 'clusterName',
  claims: [CLUSTER_NAME],
  originFields: ['cluster.clusterName'],
  scope: 'design',
});

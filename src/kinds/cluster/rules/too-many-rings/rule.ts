import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/too-many-rings',
  title: 'More than eight Corosync links',
  severity: 'error',
  remedy: 'Use at most eight Corosync links.',
  sources: [{ title: 'corosync.conf(5), linknumber' }],
  appliesTo: [Cluster],
  check(cluster) {
    const count = cluster.ringNetworkIds.length;
    return count <= 8
      ? []
      : [{ message: `${cluster.name} has ${count} Corosync links, but Corosync supports at most eight.` }];
  },
});

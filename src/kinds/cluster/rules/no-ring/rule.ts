import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/no-ring',
  title: 'No Corosync link',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Select the networks that carry Corosync traffic.',
  sources: [{ title: 'corosync.conf(5), nodelist' }],
  field: 'ringNetworkIds',
  appliesTo: [Cluster],
  check(cluster) {
    return cluster.ringNetworkIds.length > 0
      ? []
      : [{ message: `${cluster.name} has no Corosync link, so its nodes cannot communicate.` }];
  },
});

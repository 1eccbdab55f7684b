import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { needsSingleRing } from '../needsSingleRing.ts';

export const rule = definePacemakerRule({
  id: 'cluster/single-ring',
  title: 'Single Corosync link',
  severity: 'warning',
  remedy: 'Add a second Corosync link on a different network.',
  risk: 'The servers watch each other over one network. If it fails, they lose contact, and a server is switched off or the services stop. A second network would prevent that.',
  sources: [
    { title: "DRBD user's guide, configuring fencing with Pacemaker: two rings" },
    { title: 'corosync.conf(5), link' },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.ringNetworkIds'],
  check(cluster, context) {
    if (new Set(cluster.ringNetworkIds).size !== 1 || needsSingleRing(cluster, context)) return [];
    return [
      {
        message: `${cluster.name} has one Corosync link. If that network fails, the nodes lose contact with each other.`,
        related: cluster.ringNetworkIds,
      },
    ];
  },
});

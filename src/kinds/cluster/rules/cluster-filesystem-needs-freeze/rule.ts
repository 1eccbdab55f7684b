import { patchElement } from '#core/edits/edit.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { mountsClusterFilesystem } from '../mountsClusterFilesystem.ts';

export const rule = definePacemakerRule({
  id: 'cluster/cluster-filesystem-needs-freeze',
  title: 'Cluster filesystem requires no-quorum-policy=freeze',
  severity: 'warning',
  remedy: 'Set the no-quorum policy of the cluster to freeze.',
  sources: [
    { title: 'Clusters from Scratch, convert storage to active/active' },
    { title: 'Pacemaker Explained, no-quorum-policy' },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.noQuorumPolicy'],
  check(cluster, { index }) {
    const stops = cluster.noQuorumPolicy === 'stop' || cluster.noQuorumPolicy === 'demote';
    if (!stops || !mountsClusterFilesystem(cluster, index)) return [];
    return [
      {
        message: `${cluster.name} stops all resources when it loses quorum, but its cluster filesystem cannot be unmounted without quorum.`,
        fix: {
          label: `Set the no-quorum policy of ${cluster.name} to freeze`,
          edit: (design) => patchElement(design, cluster.id, { noQuorumPolicy: 'freeze' }),
        },
      },
    ];
  },
});

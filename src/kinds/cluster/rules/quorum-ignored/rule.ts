import { patchElement } from '../../../../core/edits/edit.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { mountsClusterFilesystem } from '../mountsClusterFilesystem.ts';

export const rule = definePacemakerRule({
  id: 'cluster/quorum-ignored',
  title: 'Loss of quorum is ignored',
  severity: 'error',
  remedy: 'Set the no-quorum policy to stop, or to freeze if the cluster mounts a cluster filesystem.',
  sources: [{ title: 'Pacemaker Explained, no-quorum-policy' }],
  appliesTo: [Cluster],
  check(cluster, { index }) {
    if (cluster.noQuorumPolicy !== 'ignore') return [];
    const noQuorumPolicy = mountsClusterFilesystem(cluster, index) ? 'freeze' : 'stop';
    return [
      {
        message: `${cluster.name} ignores loss of quorum, so every partition runs all services.`,
        fix: {
          label: `Set the no-quorum policy of ${cluster.name} to ${noQuorumPolicy}`,
          edit: (design) => patchElement(design, cluster.id, { noQuorumPolicy }),
        },
      },
    ];
  },
});

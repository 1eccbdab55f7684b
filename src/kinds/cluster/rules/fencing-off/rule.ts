import { patchElement } from '#core/edits/edit.ts';
import { Cluster, FenceDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fencing-off',
  title: 'Fencing is disabled',
  severity: 'error',
  labSeverity: 'warning',
  remedy: 'Enable fencing, and add a fence device for each node.',
  sources: [{ title: 'Clusters from Scratch, fencing' }, { title: 'votequorum(5), two_node' }],
  appliesTo: [Cluster],
  originFields: ['cluster.fencing'],
  check(cluster, { index }) {
    if (cluster.fencing === 'on') return [];
    const members = membersByName(cluster.id, index);
    const isReady = members.every(({ serverId }) =>
      index.by(FenceDevice, 'targetIds', serverId).some(({ clusterId }) => clusterId === cluster.id),
    );
    return [
      {
        message: `Fencing is disabled in ${cluster.name}. Unreachable nodes are assumed to be down while they may still be writing.`,
        related: members.map(({ id }) => id),
        fix: isReady
          ? {
              label: `Enable fencing in ${cluster.name}`,
              edit: (design) => patchElement(design, cluster.id, { fencing: 'on' }),
            }
          : undefined,
      },
    ];
  },
});

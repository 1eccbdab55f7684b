import { patchElement } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { addFenceDevice, fenceDevicesOf } from '../../edits/members.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fencing-off',
  title: 'Fencing is disabled',
  severity: 'error',
  labSeverity: 'warning',
  effect: 'risks-data',
  remedy: 'Enable fencing, and add a fence device for each node.',
  sources: [{ title: 'Clusters from Scratch, fencing' }, { title: 'votequorum(5), two_node' }],
  appliesTo: [Cluster],
  originFields: ['cluster.fencing'],
  check(cluster, { index }) {
    if (cluster.fencing === 'on') return [];
    const members = membersByName(cluster.id, index);
    const bare = members.filter(({ serverId }) => fenceDevicesOf(index, cluster.id, serverId).length === 0);
    const isReady = bare.length === 0;
    const equip = buildEdit(index.catalog, (builder) => {
      for (const { serverId } of bare) addFenceDevice(builder, cluster.id, serverId);
      builder.patch(cluster, { fencing: 'on' });
    });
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
        suggestions: isReady ? [] : [{ label: `Add fence devices and enable fencing in ${cluster.name}`, edit: equip }],
      },
    ];
  },
});

import { suggest } from '#core/rules/suggest.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { Server } from '#kinds/common/index.ts';
import { addServerFencing } from '../../edits/guards.ts';
import { Cluster, FenceDevice, Member } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/member-without-fence-device',
  title: 'Node has no fence device',
  severity: 'error',
  labSeverity: 'warning',
  effect: 'prevents-start',
  affects: 'clusterId',
  remedy: 'Add a fence device for the node.',
  sources: [{ title: 'Pacemaker Explained, fencing' }, { title: 'crm_verify(8): resource start-up disabled' }],
  appliesTo: [Member],
  originFields: ['cluster.fencing', 'fence-device.targetIds'],
  check(member, { index }) {
    const cluster = index.find(Cluster, member.clusterId);
    if (cluster?.fencing !== 'on') return [];
    if (index.by(FenceDevice, 'targetIds', member.serverId).some(({ clusterId }) => clusterId === cluster.id))
      return [];
    const server = index.find(Server, member.serverId);
    return [
      {
        message: `${cluster.name} has no fence device for ${formatName(index, member.serverId)}.`,
        // With another device, Pacemaker starts the resources, and the simulation finds that this node cannot be fenced.
        // Imported files may be an excerpt without the devices.
        ...((cluster.imported || index.by(FenceDevice, 'clusterId', cluster.id).length > 0) && { effect: null }),
        related: [member.serverId, cluster.id],
        suggestions: suggest(server && addServerFencing(cluster, server, index)),
      },
    ];
  },
});

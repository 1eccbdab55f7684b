import { formatName } from '#core/rules/formatNames.ts';
import { Member, QuorumDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/quorum-device-on-member',
  title: 'Quorum device runs on a cluster node',
  severity: 'warning',
  remedy: 'Run the quorum device on a machine outside the cluster.',
  sources: [{ title: 'corosync-qdevice(8)' }, { title: 'Red Hat, quorum devices' }],
  isInvariant: true,
  appliesTo: [QuorumDevice],
  check(device, { index }) {
    const isInside = index
      .by(Member, 'serverId', device.serverId)
      .some(({ clusterId }) => clusterId === device.clusterId);
    if (!isInside) return [];
    return [
      {
        message: `${device.name} runs on ${formatName(index, device.serverId)}, which is a node of the cluster that it arbitrates.`,
        related: [device.serverId],
      },
    ];
  },
});

import { isInSubnet } from '#core/network/subnet.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { Network } from '#kinds/common/index.ts';
import { Cluster, Member } from '../../model/elements.ts';
import { fenceAddress } from '../../model/fenceAddress.ts';
import { fenceAlternatives } from '../../model/fenceAlternatives.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-in-ring-network',
  title: 'Fencing depends on a Corosync network',
  severity: 'warning',
  remedy:
    'Move the fence devices to a management network with a separate switch, or add SBD as a second fencing method.',
  risk: 'The network over which servers switch each other off also tells them whether the others are alive. If it fails, no server can take over. A separate management network would prevent that.',
  sources: [
    {
      title: 'Clusters from Scratch, fencing',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/fencing.html',
    },
  ],
  appliesTo: [Member],
  originFields: ['cluster.ringNetworkIds'],
  check(member, { index }) {
    const cluster = index.find(Cluster, member.clusterId);
    if (cluster?.fencing !== 'on') return [];
    const rings = cluster.ringNetworkIds.flatMap((id) => index.find(Network, id) ?? []);
    const ways = fenceAlternatives(cluster.id, member.serverId, index);
    const ringsOf = ways.map((devices) =>
      rings.filter(({ cidr }) => devices.some((device) => isInSubnet(fenceAddress(device), cidr))),
    );
    if (ways.length === 0 || ringsOf.some((found) => found.length === 0)) return [];
    const networks = [...new Set(ringsOf.flat())];
    const devices = ways.flat();
    return [
      {
        message: `${formatNames(devices)} can reach ${formatName(index, member.serverId)} only over ${formatNames(networks)}, which ${cluster.name} also uses for Corosync.`,
        related: [...devices, ...networks].map(({ id }) => id),
      },
    ];
  },
});

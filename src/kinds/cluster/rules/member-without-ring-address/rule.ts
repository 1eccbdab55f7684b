import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { Address, offerAddresses } from '#kinds/common/index.ts';
import { Cluster, Member } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/member-without-ring-address',
  title: 'Node has no address on a Corosync link',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'clusterId',
  remedy: 'Give the server an address on every Corosync network.',
  sources: [{ title: 'corosync.conf(5), ring0_addr' }],
  appliesTo: [Member],
  originFields: ['cluster.ringNetworkIds'],
  check(member, { index }) {
    const rings = index.find(Cluster, member.clusterId)?.ringNetworkIds ?? [];
    const own = new Set(index.by(Address, 'serverId', member.serverId).map(({ networkId }) => networkId));
    const missing = rings.filter((networkId) => !own.has(networkId));
    if (missing.length === 0) return [];
    return [
      {
        message: `${formatName(index, member.serverId)} has no address on ${formatNames(missing.map((id) => index.get(id)))}, which the cluster uses for Corosync.`,
        related: [member.serverId, ...missing],
        suggestions: offerAddresses([member.serverId], missing, index),
      },
    ];
  },
});

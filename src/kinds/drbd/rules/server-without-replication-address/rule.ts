import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, offerAddresses } from '#kinds/common/index.ts';
import { Replica, Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/server-without-replication-address',
  title: 'Server has no address on the replication network',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Give the server an address on every replication network of the resource.',
  sources: [
    { title: 'drbd.conf(5), address' },
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
  ],
  appliesTo: [Replica],
  check(replica, { index }) {
    const resource = index.find(Resource, replica.resourceId);
    const own = new Set(index.by(Address, 'serverId', replica.serverId).map(({ networkId }) => networkId));
    const missing = (resource?.networkIds ?? []).filter((networkId) => !own.has(networkId));
    if (!resource || missing.length === 0) return [];
    return [
      {
        message: `${formatName(index, replica.serverId)} has no address on ${formatNames(missing.map((id) => index.get(id)))}, which ${resource.name} uses for replication.`,
        related: [replica.serverId, ...missing],
        suggestions: offerAddresses([replica.serverId], missing, index),
      },
    ];
  },
});

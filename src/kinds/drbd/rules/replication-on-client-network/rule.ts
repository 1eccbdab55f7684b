import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/replication-on-client-network',
  title: 'Replication over the client network',
  severity: 'warning',
  remedy: 'Use a dedicated replication network.',
  risk: 'Replication shares a network with the users. They compete for bandwidth and fail together, and the replicated data crosses that network. A separate network would prevent that.',
  sources: [
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.networkIds'],
  check(resource, { index }) {
    const shared = resource.networkIds
      .map((id) => index.find(Network, id))
      .filter((network) => network?.purpose === 'client');
    if (shared.length === 0) return [];
    return [
      {
        message: `${resource.name} replicates over ${formatNames(shared)}, which also carries client traffic.`,
        related: shared.flatMap((network) => network?.id ?? []),
      },
    ];
  },
});

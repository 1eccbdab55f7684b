import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { hasBondedLinks } from '../../model/hasBondedLinks.ts';
import { replicationNetworks } from '../../model/replicationNetworks.ts';

export const rule = defineRule({
  id: 'drbd/single-replication-path',
  title: 'Single replication link',
  severity: 'info',
  remedy: 'Bond the network interfaces or, with DRBD 9, add a second replication network to the resource.',
  risk: 'While the one link for replication is down, the other copies become outdated and cannot take over. A second link would prevent that.',
  sources: [
    {
      title: "DRBD user's guide, configuring multiple paths",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-multiple-paths',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.networkIds'],
  check(resource, { index }) {
    const [network, ...others] = replicationNetworks(resource, index);
    if (resource.mode !== 'single-primary' || !network || others.length > 0) return [];
    if (hasBondedLinks(resource, network, index)) return [];
    return [
      {
        message: `${resource.name} has one replication link (${network.name}). If it fails, the secondary becomes outdated.`,
        related: [network.id],
      },
    ];
  },
});

import { defineRule } from '#core/rules/rule.ts';
import { switchesOf } from '#kinds/common/index.ts';
import { Resource } from '../../model/elements.ts';
import { hasBondedLinks } from '../../model/hasBondedLinks.ts';
import { replicationNetworks } from '../../model/replicationNetworks.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-single-path',
  title: 'Dual-primary with a single replication link',
  severity: 'warning',
  remedy:
    'Bond the network interfaces across two switches and assign both switches to the network, or add a second replication network, which requires DRBD 9.',
  risk: 'Both servers write, and keep their copies equal over one link. Any interruption of it switches one server off. A second link would prevent that.',
  sources: [
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
    {
      title: "DRBD user's guide, configuring multiple paths",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-multiple-paths',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.networkIds'],
  check(resource, context) {
    const { index } = context;
    const [network, ...others] = replicationNetworks(resource, index);
    if (!runsDualPrimary(resource, context) || !network || others.length > 0) return [];
    if (switchesOf(network, index).length > 1 && hasBondedLinks(resource, network, index)) return [];
    return [
      {
        message: `${resource.name} is dual-primary and has one replication link. Any interruption causes a server to be fenced.`,
        related: [network.id],
      },
    ];
  },
});

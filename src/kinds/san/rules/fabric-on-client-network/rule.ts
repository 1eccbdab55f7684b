import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { SanSwitch } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/fabric-on-client-network',
  title: 'iSCSI over the client network',
  severity: 'warning',
  remedy: 'Use dedicated storage networks.',
  risk: 'Storage traffic shares a network with the users. They compete for bandwidth and fail together. A separate network would prevent that.',
  sources: [{ title: 'NetApp ONTAP SAN configuration: dedicated networks' }],
  appliesTo: [SanSwitch],
  check(fabric, { index }) {
    const network = index.find(Network, fabric.networkId);
    if (network?.purpose !== 'client') return [];
    return [
      {
        message: `${fabric.name} carries storage traffic over ${network.name}, which also carries client traffic.`,
        related: [network.id],
      },
    ];
  },
});

import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { Pool } from '../../model/elements.ts';

const USERS: Readonly<Partial<Record<Network['purpose'], string>>> = {
  client: 'client traffic',
  cluster: 'Corosync traffic',
};

export const rule = defineRule({
  id: 'gluster/pool-on-busy-network',
  title: 'Pool shares a network with other traffic',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Use a dedicated storage network with two switches for the pool and its clients.',
  risk: 'Storage traffic shares a network with other traffic. Each can slow the other, and a long stall disconnects the storage. A separate network would prevent that.',
  sources: [
    {
      title: 'Gluster docs, Network configuration techniques',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Network-Configurations-Techniques/',
    },
  ],
  appliesTo: [Pool],
  check(pool, { index }) {
    const network = index.find(Network, pool.networkId);
    const users = network && USERS[network.purpose];
    if (!network || users === undefined) return [];
    return [
      {
        message: `${pool.name} shares ${network.name} with ${users}. Each can starve the other, and a stall longer than the ping timeout disconnects bricks.`,
        related: [network.id],
      },
    ];
  },
});

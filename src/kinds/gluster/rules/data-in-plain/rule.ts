import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { GlusterVolume, Pool } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/data-in-plain',
  title: 'Unencrypted traffic on a shared network',
  severity: 'warning',
  remedy:
    'Enable TLS with certificates from your own CA on all servers and clients, or use a dedicated network for the pool.',
  risk: 'Other machines on the same network can read the data in transit, or pose as a client. A separate network, or TLS, would prevent that.',
  sources: [
    {
      title: 'Gluster docs, Setting up GlusterFS with SSL/TLS',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/SSL/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const network = index.find(Network, index.find(Pool, volume.poolId)?.networkId);
    if (network?.trust !== 'shared' || volume.encryption === 'tls') return [];
    return [
      {
        message: `${volume.name} sends data unencrypted over ${network.name}, which is shared with other hosts. Bricks authenticate clients only by IP address.`,
        related: [network.id],
      },
    ];
  },
});

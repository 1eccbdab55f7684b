import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { Filer, NfsServer } from '../../model/elements.ts';
import { networkIdOf, type NfsHost } from '../../model/nfsHosts.ts';

export const rule = defineRule<NfsHost>({
  id: 'nas/filer-on-client-network',
  title: 'NFS over the client network',
  severity: 'warning',
  remedy: 'Use a dedicated storage network.',
  risk: 'Storage traffic shares a network with the users. They compete for bandwidth and fail together. A separate network would prevent that.',
  sources: [{ title: 'nfs(5), security considerations' }],
  appliesTo: [Filer, NfsServer],
  check(host, { index }) {
    const network = index.find(Network, networkIdOf(host, index));
    if (network?.purpose !== 'client') return [];
    return [
      {
        message: `${host.name} serves NFS over ${network.name}, which also carries client traffic.`,
        related: [network.id],
      },
    ];
  },
});

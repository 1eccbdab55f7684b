import { defineRule } from '#core/rules/rule.ts';
import { Network } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';
import { networkIdOf, nfsHostOf } from '../../model/nfsHosts.ts';

export const rule = defineRule({
  id: 'nas/plain-on-shared-network',
  title: 'sec=sys on a shared network',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Use a dedicated storage network, or set the security flavor to krb5p.',
  risk: 'Other machines on the same network can read the data in transit, or pose as a client. A separate network, or Kerberos with encryption, would prevent that.',
  sources: [{ title: 'nfs(5), security considerations' }, { title: 'exports(5), sec=' }],
  appliesTo: [Export],
  check(element, { index }) {
    const network = index.find(Network, networkIdOf(nfsHostOf(element, index), index));
    if ((element.security ?? 'sys') !== 'sys' || network?.trust !== 'shared') return [];
    return [
      {
        message: `${element.name} is served unencrypted over ${network.name}, which is shared with other hosts, and trusts any UID that a client sends.`,
        related: [network.id],
      },
    ];
  },
});

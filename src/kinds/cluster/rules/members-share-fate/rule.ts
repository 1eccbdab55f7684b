import { formatNames } from '#core/rules/formatNames.ts';
import { lossCause, Server, sharedFailures } from '#kinds/common/index.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { isQuorateWithout } from '../isQuorateWithout.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/members-share-fate',
  title: 'Cluster nodes share a failure domain',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Place the nodes in different locations, with separate power feeds, hypervisors and enclosures.',
  sources: [
    { title: 'votequorum(5)', url: 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html' },
    {
      title: 'Red Hat, high availability clusters: quorum devices',
      url: 'https://docs.redhat.com/en/documentation/red_hat_enterprise_linux/9/html/configuring_and_managing_high_availability_clusters/index',
    },
  ],
  appliesTo: [Cluster],
  check(cluster, { index }) {
    const servers = membersByName(cluster.id, index).flatMap(({ serverId }) => index.find(Server, serverId) ?? []);
    return sharedFailures(servers, index).flatMap(({ domain, elements }) => {
      const lost = new Set(elements.map(({ id }) => id));
      if (isQuorateWithout(cluster, lost, index)) return [];
      const rest = servers.filter(({ id }) => !lost.has(id));
      const outcome =
        rest.length === 0 ? 'has no nodes left' : `loses quorum, which stops the services on ${formatNames(rest)}`;
      return [
        {
          message: `If ${domain.name} fails, ${formatNames(elements)} fail with it, and ${cluster.name} ${outcome}.`,
          related: [domain.id, ...lost],
          cause: lossCause(domain),
        },
      ];
    });
  },
});

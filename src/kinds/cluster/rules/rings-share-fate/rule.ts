import { formatNames } from '#core/rules/formatNames.ts';
import { Network, sharedFailures } from '#kinds/common/index.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/rings-share-fate',
  title: 'Corosync links share a switch',
  severity: 'warning',
  remedy: 'Connect the Corosync links through separate switches.',
  sources: [
    { title: "DRBD user's guide, configuring fencing with Pacemaker: two rings" },
    { title: 'corosync.conf(5), link', url: 'https://manpages.debian.org/bookworm/corosync/corosync.conf.5.en.html' },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.ringNetworkIds'],
  check(cluster, { index }) {
    const rings = [...new Set(cluster.ringNetworkIds)].flatMap((id) => index.find(Network, id) ?? []);
    if (rings.length < 2) return [];
    return sharedFailures(rings, index)
      .filter(({ elements }) => elements.length === rings.length)
      .map(({ domain }) => ({
        message: `All Corosync links of ${cluster.name} (${formatNames(rings)}) depend on ${domain.name}. If it fails, the nodes lose contact with each other.`,
        related: [domain.id, ...rings.map(({ id }) => id)],
      }));
  },
});

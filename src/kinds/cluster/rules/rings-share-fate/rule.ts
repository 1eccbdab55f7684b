import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { Network, sharedFailures, sharedPortOf } from '#kinds/common/index.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/rings-share-fate',
  title: 'Corosync links share a switch or port',
  severity: 'warning',
  remedy: 'Connect the Corosync links through separate ports and switches.',
  sources: [
    { title: "DRBD user's guide, configuring fencing with Pacemaker: two rings" },
    { title: 'corosync.conf(5), link', url: 'https://manpages.debian.org/bookworm/corosync/corosync.conf.5.en.html' },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.ringNetworkIds'],
  check(cluster, { index }) {
    const rings = [...new Set(cluster.ringNetworkIds)].flatMap((id) => index.find(Network, id) ?? []);
    if (rings.length < 2) return [];
    const ringIds = rings.map(({ id }) => id);
    const subject = `All Corosync links of ${cluster.name} (${formatNames(rings)})`;
    const ports = membersByName(cluster.id, index).flatMap(
      ({ serverId }) => sharedPortOf(serverId, ringIds, index) ?? [],
    );
    return [
      ...sharedFailures(rings, index)
        .filter(({ elements }) => elements.length === rings.length)
        .map(({ domain }) => ({
          message: `${subject} depend on ${domain.name}. If it fails, the nodes lose contact with each other.`,
          related: [domain.id, ...ringIds],
        })),
      ...ports.map(({ id, serverId }) => ({
        message: `${subject} use one port of ${formatName(index, serverId)}. If the port or its cable fails, the cluster splits.`,
        related: [id, ...ringIds],
        cause: `ring ports of ${cluster.id}`,
      })),
    ];
  },
});

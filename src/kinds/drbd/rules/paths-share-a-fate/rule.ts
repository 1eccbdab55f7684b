import { byName, formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { sharedFailures, sharedPortOf } from '#kinds/common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Resource } from '../../model/elements.ts';
import { replicationNetworks } from '../../model/replicationNetworks.ts';

export const rule = defineRule({
  id: 'drbd/paths-share-a-fate',
  title: 'Replication links share a single point of failure',
  severity: 'warning',
  remedy: 'Route the replication links through separate switches, network adapters and cables.',
  sources: [
    {
      title: "DRBD user's guide, configuring multiple paths",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-multiple-paths',
    },
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.networkIds'],
  check(resource, { index }) {
    const networks = replicationNetworks(resource, index);
    const shared = sharedFailures(networks, index).filter(({ elements }) => elements.length === networks.length);
    const networkIds = networks.map(({ id }) => id);
    const subject = `All replication links of ${resource.name} (${formatNames(networks)})`;
    const ports = diskfulReplicas(resource.id, index).flatMap(
      ({ serverId }) => sharedPortOf(serverId, networkIds, index) ?? [],
    );
    return [
      ...byName(shared.map(({ domain }) => domain)).map((domain) => ({
        message: `${subject} depend on ${domain.name}. If it fails, replication stops.`,
        related: [domain.id, ...networkIds],
      })),
      ...byName(ports).map(({ id, serverId }) => ({
        message: `${subject} use one port of ${formatName(index, serverId)}. If the port or its cable fails, replication stops.`,
        related: [id, ...networkIds],
        cause: `replication ports of ${resource.id}`,
      })),
    ];
  },
});

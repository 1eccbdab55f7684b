import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { locationsOf, lossCause, Server, sharedFailures, type SharedFailure } from '#kinds/common/index.ts';
import { Cluster, QuorumDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { isQuorateWithout } from '../isQuorateWithout.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/quorum-device-shares-fate',
  title: 'Quorum device shares a failure domain with a node',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Move the quorum device to a separate failure domain.',
  sources: [
    {
      title: 'corosync-qdevice(8)',
      url: 'https://manpages.debian.org/bookworm/corosync-qdevice/corosync-qdevice.8.en.html',
    },
    {
      title: 'Red Hat, high availability clusters: quorum devices',
      url: 'https://docs.redhat.com/en/documentation/red_hat_enterprise_linux/9/html/configuring_and_managing_high_availability_clusters/index',
    },
  ],
  isInvariant: true,
  appliesTo: [QuorumDevice],
  check(device, { index }) {
    const cluster = index.find(Cluster, device.clusterId);
    const serverIds = membersByName(device.clusterId, index).map(({ serverId }) => serverId);
    if (!cluster || serverIds.includes(device.serverId)) return [];
    const servers = [...serverIds, device.serverId].flatMap((id) => index.find(Server, id) ?? []);
    return failuresOf(servers, device, index).flatMap(({ domain, elements }) => {
      const lost = new Set(elements.map(({ id }) => id));
      const members = new Set([...lost].filter((id) => id !== device.serverId));
      const blamesDevice = lost.has(device.serverId) && isQuorateWithout(cluster, members, index);
      if (!blamesDevice || isQuorateWithout(cluster, lost, index)) return [];
      const fallen = formatNames([...members].map((id) => index.get(id)));
      return [
        {
          message: `If ${domain.name} fails, ${fallen} and the host of ${device.name} (${formatName(index, device.serverId)}) go down. The remaining nodes lose quorum.`,
          related: [domain.id, ...lost],
          cause: lossCause(domain),
        },
      ];
    });
  },
});

/** The shared failures, and whatever the failure domain level, each location of the device that another node is outside of. */
function failuresOf(
  servers: readonly Server[],
  { serverId }: QuorumDevice,
  index: DesignIndex,
): readonly SharedFailure[] {
  const failures = [...sharedFailures(servers, index)];
  const host = index.get(serverId);
  for (const domain of host ? locationsOf(host, index) : []) {
    const elements = servers.filter((server) => locationsOf(server, index).includes(domain));
    const isSpread = servers.some((server) =>
      locationsOf(server, index).some((place) => place !== domain && place.scale === domain.scale),
    );
    const isKnown = failures.some((known) => elements.every((one) => known.elements.includes(one)));
    if (isSpread && !isKnown) failures.push({ domain, elements });
  }
  return failures;
}

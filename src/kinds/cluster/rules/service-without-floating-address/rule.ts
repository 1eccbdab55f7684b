import { buildEdit } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import {
  Address,
  addressGestures,
  FloatingAddress,
  floatingAddressesOf,
  groupOf,
  Network,
  nextFreeAddress,
  otherSoftwareOf,
  presetOf,
  Service,
  isConfigured,
  linksBetween,
} from '#kinds/common/index.ts';
import { FIRST_FLOATING } from '../../edits/guards.ts';
import { Member } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'cluster/service-without-floating-address',
  title: 'Failover service has no virtual IP address',
  severity: 'warning',
  effect: 'loses-clients',
  remedy: 'Add a virtual IP address that is colocated with the service.',
  risk: 'After a failover, the service has another address, and users have to be redirected. An address that moves with the service would avoid that.',
  sources: [{ title: 'Clusters from Scratch, active/passive' }, { title: 'ocf_heartbeat_IPaddr2(7)' }],
  appliesTo: [Service],
  scope: 'design',
  check(service, { index }) {
    // A VM guest has its own IP addresses, which move with it.
    if (service.role === 'guest') return [];
    // Clients do not connect to a custom service whose list of ports is empty.
    if (service.role === 'custom' && service.ports?.length === 0) return [];
    // A Kolab daemon is reached through the service beside which it runs.
    if (presetOf(service).isKolabDaemon) return [];
    const group = groupOf(service.id, index);
    if (service.standbyIds.length === 0 || !group || floatingAddressesOf(group, index).length > 0) return [];
    const needsAddress = isConfigured(service) || otherSoftwareOf(service, index)?.needsAddress;
    if (!needsAddress || hasAddressAgent(group.services, index)) return [];
    const fix = isConfigured(service) ? addressFix(service, index) : undefined;
    return [
      {
        message: `${service.name} can fail over between ${formatNames([service.serverId, ...service.standbyIds].map((id) => index.get(id)))} but has no virtual IP address.`,
        related: service.standbyIds,
        fix,
        cause: `no address for ${[...group.mounts, ...group.services].map(({ id }) => id).sort()[0]}`,
        ...(!fix && { gestures: addressGestures(service) }),
      },
    ];
  },
});

/** The agents of resource-agents that move an address: on the host, or through the API of a cloud. */
const ADDRESS_AGENT =
  /^ocf:heartbeat:(?:IPaddr2?|IPv6addr|awsvip|awseip|(?:aws|aliyun)-vpc-move-ip|gcp-vpc-move-(?:ip|vip|route))$/;

/** True if one of the services is an address in the form of a custom service, or is colocated with one. */
function hasAddressAgent(services: readonly Service[], index: DesignIndex): boolean {
  return services.some((one) =>
    [
      one,
      ...index.by(Service, 'runsWithIds', one.id),
      ...(one.runsWithIds ?? []).map((id) => index.find(Service, id)),
    ].some((other) => ADDRESS_AGENT.test(other?.agent ?? '')),
  );
}

/** Adds an unused address on the client network, if all the servers are in the same client subnet and cluster. */
function addressFix(service: Service, index: DesignIndex): Violation['fix'] {
  const place = placeFor(service, index);
  if (!place) return undefined;
  return {
    label: `Add the virtual IP address ${place.ip} for ${service.name}`,
    edit: buildEdit(index.catalog, (builder) => {
      const now = builder.index.find(Service, service.id);
      const group = groupOf(service.id, builder.index);
      const fields =
        now && group && floatingAddressesOf(group, builder.index).length === 0 && placeFor(now, builder.index);
      if (fields) builder.add(FloatingAddress, fields.ip, { ...fields, followsId: service.id });
    }),
  };
}

interface AddressPlace {
  readonly clusterId: ElementId;
  readonly networkId: ElementId;
  readonly ip: string;
}

function placeFor(service: Service, index: DesignIndex): AddressPlace | undefined {
  const serverIds = groupOf(service.id, index)?.serverIds ?? [];
  const clusters = serverIds.map((id) => index.by(Member, 'serverId', id).map(({ clusterId }) => clusterId));
  const [clusterId] = clusters[0] ?? [];
  const shared = index.by(Address, 'serverId', serverIds[0] ?? '').flatMap(({ networkId }) => {
    const isEverywhere = serverIds.every((id) =>
      index.by(Address, 'serverId', id).some((address) => address.networkId === networkId),
    );
    return isEverywhere ? (index.find(Network, networkId) ?? []) : [];
  });
  const networks = [...new Set(shared)].filter(({ purpose }) => purpose === 'client');
  const [network, another] = networks;
  if (clusterId === undefined || clusters.some((ids) => ids.length !== 1 || ids[0] !== clusterId)) return undefined;
  const isRouted = network !== undefined && linksBetween(serverIds, network.id, index).length > 0;
  const ip = another || isRouted ? undefined : nextFreeAddress(index, network, FIRST_FLOATING);
  return !network || ip === undefined ? undefined : { clusterId, networkId: network.id, ip };
}

import type { OpenPort } from '../../../../bundle/runbook/deployment.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { isIpAddress } from '../../../../core/network/isIpAddress.ts';
import { isInSubnet, parseSubnet } from '../../../../core/network/subnet.ts';
import { candidateServersOf } from '../../model/dataMount.ts';
import { Address, Network, Service } from '../../model/elements/index.ts';
import { floatingAddressesOf } from '../../model/floatingAddresses.ts';
import { groupOf } from '../../model/serviceGroups.ts';

/** Ports that are open to all sources (IANA, service names and port numbers). */
const FOR_ALL: Readonly<Partial<Record<Service['role'], readonly string[]>>> = {
  imap: ['143', '993'],
  smtp: ['25', '465', '587'],
  web: ['80', '443'],
};

/** Ports for other services. Other sources are allowed only if the design specifies them. */
const FOR_SERVICES: Readonly<Partial<Record<Service['role'], readonly string[]>>> = {
  ldap: ['389', '636'],
  database: ['3306'],
};

/** The TCP ports on which a service may listen. */
export function servicePorts(role: Service['role']): readonly string[] {
  return FOR_ALL[role] ?? FOR_SERVICES[role] ?? [];
}

/**
 * The ports of each service, on every server that it can fail over to. Directories and databases are open to the
 * servers of the services that call them, or of all services if the design specifies no callers. A directory is also
 * open to its client networks.
 */
export function ports(index: DesignIndex): readonly OpenPort[] {
  const services = index.all(Service);
  return services.flatMap((service): OpenPort[] => {
    const homes = candidateServersOf(service);
    const open = (hostId: ElementId, list: readonly string[], from: readonly string[]): OpenPort[] =>
      list.map((port) => ({
        hostId,
        protocol: 'tcp',
        ports: port,
        from,
        why: service.role.toUpperCase(),
        elementIds: [service.id],
      }));
    const callers = callersOf(service, services).flatMap(candidateServersOf);
    const clients = clientSubnets(service, index);
    return homes.flatMap((hostId) => {
      const from = [...new Set(callers)]
        .filter((id) => id !== hostId)
        .flatMap((id) => index.by(Address, 'serverId', id).map(({ ip }) => ip))
        .filter((ip) => isIpAddress(ip) && !clients.some((subnet) => isInSubnet(ip, subnet)));
      const sources = [...from, ...clients];
      return [
        ...open(hostId, FOR_ALL[service.role] ?? [], []),
        // A port without sources would be open to everyone.
        ...(sources.length === 0 ? [] : open(hostId, FOR_SERVICES[service.role] ?? [], sources)),
      ];
    });
  });
}

/**
 * The client networks in which a directory has its own virtual IP address. An address that follows another service or a
 * shared mount does not count. Clients never connect to a database.
 */
function clientSubnets(service: Service, index: DesignIndex): readonly string[] {
  const group = service.role === 'ldap' ? groupOf(service.id, index) : undefined;
  if (!group) return [];
  const subnets = floatingAddressesOf(group, index)
    .filter(({ followsId }) => followsId === service.id || group.services.length === 1)
    .flatMap(({ networkId }) => index.find(Network, networkId) ?? [])
    .flatMap(({ purpose, cidr }) => (purpose === 'client' && parseSubnet(cidr) ? [cidr] : []));
  return [...new Set(subnets)];
}

function callersOf(service: Service, services: readonly Service[]): readonly Service[] {
  const told = services.filter(({ callsIds = [] }) => callsIds.includes(service.id));
  return told.length > 0 ? told : services.filter(({ id }) => id !== service.id);
}

import type { OpenPort } from '../../../../bundle/runbook/deployment.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { isIpAddress } from '../../../../core/network/isIpAddress.ts';
import { isInSubnet, parseSubnet } from '../../../../core/network/subnet.ts';
import { candidateServersOf } from '../../model/dataMount.ts';
import { Address, Network, Service } from '../../model/elements/index.ts';
import { floatingAddressesOf } from '../../model/floatingAddresses.ts';
import { groupOf } from '../../model/serviceGroups.ts';

/** What people and mail servers reach from everywhere (IANA, service names and port numbers). */
const FOR_ALL: Readonly<Partial<Record<Service['role'], readonly string[]>>> = {
  imap: ['143', '993'],
  smtp: ['25', '465', '587'],
  web: ['80', '443'],
};

/** What other services ask for: everybody else is let in only where the design says so. */
const FOR_SERVICES: Readonly<Partial<Record<Service['role'], readonly string[]>>> = {
  ldap: ['389', '636'],
  database: ['3306'],
};

/**
 * The ports of each service on every server where it may run, because its address moves there with it. Directories and
 * databases are opened to the servers of the services that call them, or of all services where the design does not tell; a
 * directory also to the networks in which clients look for it.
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
        // An open port without a source would be open to everybody.
        ...(sources.length === 0 ? [] : open(hostId, FOR_SERVICES[service.role] ?? [], sources)),
      ];
    });
  });
}

/**
 * The networks for clients in which a directory has a floating address of its own. One that moves with another service, or
 * with a mount that others use, too, is meant for those. No client asks a database.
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

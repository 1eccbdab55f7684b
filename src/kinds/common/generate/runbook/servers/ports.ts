import { ANY_SOURCE, type OpenPort } from '#bundle/runbook/deployment.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { serversWithRecovery } from '../../../model/services/serversWithRecovery.ts';
import { directUsersOf, membersOf, tiersOf } from '../../../model/services/dependencies.ts';
import { Address, Box, Network, Service } from '../../../model/elements/index.ts';
import { floatingAddressesOf } from '../../../model/services/floatingAddresses.ts';
import { parsePorts, type PortRange } from '../../../model/values/serviceFormats.ts';
import { groupOf } from '../../../model/services/serviceGroups.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { subnetsOfNetwork } from '#kinds/common/model/servers/subnets.ts';
import { isClientEntry } from '../../../model/storage/externalClients.ts';
import { isConfigured } from '../../../model/services/configuredServices.ts';

/** The valid ports of a service. */
export function servicePorts(service: Service, targetOs: TargetOs): readonly PortRange[] {
  return workloadOf(service, targetOs).ports.flatMap((text) => parsePorts(text) ?? []);
}

/**
 * The ports of each service, on every server that can take it over. LDAP directories and databases are open to the servers of the services that
 * call them, or of all services if the design specifies no callers. They are also open to the boxes that call them, and some presets to their client networks.
 */
export function ports(paths: PathContext): readonly OpenPort[] {
  const { index } = paths;
  const servers = new Map(index.all(Service).map((service) => [service, serversWithRecovery(service, paths)]));
  return [...servers].flatMap(([service, homes]): OpenPort[] => {
    const open = (hostId: ElementId, from: readonly string[]): OpenPort[] =>
      servicePorts(service, index.design.targetOs).map(({ protocol, first, last }) => ({
        hostId,
        protocol,
        ports: first === last ? String(first) : `${first}-${last}`,
        from,
        why: service.role.toUpperCase(),
        elementIds: [service.id],
      }));
    if (presetOf(service).access === undefined) return homes.flatMap((hostId) => open(hostId, [ANY_SOURCE]));
    const users = usersOf(service, index);
    const callers = callersOf(service, users, index).flatMap((caller) => servers.get(caller) ?? []);
    const boxes = users.flatMap((user) => (isA(Box, user) ? (user.address ?? []) : [])).filter(isClientEntry);
    const clients = clientSubnets(service, index);
    return homes.flatMap((hostId) => {
      const from = [...new Set(callers)]
        .filter((id) => id !== hostId)
        .flatMap((id) => index.by(Address, 'serverId', id).map(({ ip }) => ip))
        .filter((ip) => isIpAddress(ip) && !clients.some((subnet) => isInSubnet(ip, subnet)));
      return open(hostId, [...new Set([...from, ...clients, ...boxes])]);
    });
  });
}

/**
 * The client networks in which a service has its own virtual IP address. An address that follows another service or a
 * shared mount does not count. Other software may provide the address, so the networks of the servers count then.
 */
function clientSubnets(service: Service, index: DesignIndex): readonly string[] {
  const { access } = presetOf(service);
  const group = access === 'clients' || access === 'subnets' ? groupOf(service.id, index) : undefined;
  if (!group) return [];
  const floating = floatingAddressesOf(group, index).filter(
    ({ followsId }) => access === 'subnets' || followsId === service.id || group.services.length === 1,
  );
  const links = (): readonly Address[] => group.serverIds.flatMap((id) => index.by(Address, 'serverId', id));
  const subnets = (floating.length > 0 || isConfigured(service) ? floating : links())
    .flatMap(({ networkId }) => index.find(Network, networkId) ?? [])
    .filter(({ purpose }) => access === 'subnets' || purpose === 'client')
    .flatMap((network) => subnetsOfNetwork(network, index))
    .flatMap(({ cidr }) => (parseSubnet(cidr) ? cidr : []));
  return [...new Set(subnets)];
}

/** The services and boxes that depend on a service, or on a tier of which it is a member. */
function usersOf(service: Service, index: DesignIndex): readonly (Service | Box)[] {
  const users = [service, ...tiersOf(service, index)].flatMap((one) => directUsersOf(one, index));
  return users.flatMap((user) => membersOf(user, index));
}

function callersOf(service: Service, users: readonly (Service | Box)[], index: DesignIndex): readonly Service[] {
  const services = index.all(Service);
  const callers = new Set(users);
  const specified = services.filter((one) => callers.has(one));
  const replicas = services.filter(({ id }) => tiersOf(service, index).some(({ memberIds }) => memberIds.includes(id)));
  return specified.length > 0 || presetOf(service).access === 'subnets'
    ? [...specified, ...replicas]
    : services.filter(({ id }) => id !== service.id);
}

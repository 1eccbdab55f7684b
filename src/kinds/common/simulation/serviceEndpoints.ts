import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { Address, Network, Service, Mount } from '../model/elements/index.ts';
import { floatingAddressesOf, type FloatingAddress } from '../model/services/floatingAddresses.ts';
import { wiringOf } from '../model/servers/isConnected.ts';
import { ANY_CLIENT, isSeparated } from '../model/servers/isSeparated.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import { activeHosts, currentHost, startedOn, type PlacementContext } from './currentHost.ts';
import { otherSoftwareOf } from '../model/services/otherFailover.ts';

/** An address at which clients reach a running service. */
export interface ServiceEndpoint {
  /** Identifies the pair of service and address. */
  readonly key: string;
  readonly service: Service;
  readonly address: Address | FloatingAddress;
  /** Why clients cannot connect: "client is down". Undefined if they can. */
  readonly closedWhile: string | undefined;
}

/** The addresses at which clients reach running services: their virtual IP addresses, or else those of their servers. */
export function serviceEndpoints(
  context: PlacementContext & { readonly index: DesignIndex },
): readonly ServiceEndpoint[] {
  const { index } = context;
  return index.all(Service).flatMap((service) => {
    const { serverId, runs } = currentHost(service, context);
    if (!runs) return [];
    // A takeover leaves the virtual IP addresses in the cluster, and redirects the clients to its own server.
    const group = candidateServersOf(service).includes(serverId) ? groupOf(service.id, index) : undefined;
    const floating = group ? floatingAddressesOf(group, index) : [];
    const addresses =
      floating.length > 0
        ? clientFacing(floating, index)
        : activeHosts(service, context).flatMap((id) => clientAddressesOn(id, service, index));
    return addresses.map((address): ServiceEndpoint => ({
      key: `${service.id} ${address.id}`,
      service,
      address,
      closedWhile: whyClosed(address, hostOfAddress(address, context) ?? serverId, context),
    }));
  });
}

/** The services that have failed over, while their clients still use the address of the preferred server. */
export function movedWithoutAddress(context: PlacementContext & { readonly index: DesignIndex }): readonly Service[] {
  return [...context.simulation.effects['loses-clients'].keys()].flatMap((id) => {
    const service = context.index.find(Service, id);
    const hostIds = service ? activeHosts(service, context) : [];
    return service && hostIds.length > 0 && hostIds.every((one) => service.standbyIds.includes(one)) ? service : [];
  });
}

/** True if a mount has virtual IP addresses, as an NFS server's mount does, and all of them are cut off. */
export function isMountCutOff(mount: Mount, context: PlacementContext & { readonly index: DesignIndex }): boolean {
  const group = groupOf(mount.id, context.index);
  const addresses = group ? floatingAddressesOf(group, context.index) : [];
  const { serverId } = currentHost(mount, context);
  return addresses.length > 0 && addresses.every((address) => whyClosed(address, serverId, context) !== undefined);
}

/** The server that currently holds an address. The address of a cloned service is on only one of its servers. */
export function hostOfAddress(
  address: Address | FloatingAddress,
  context: PlacementContext & { readonly index: DesignIndex },
): string | undefined {
  if ('serverId' in address) return address.serverId;
  const { index } = context;
  if (!otherSoftwareOf(address, index)) return startedOn(address.id, context)?.[0];
  const followed = index.find(Service, address.followsId) ?? index.find(Mount, address.followsId);
  const hostIds = followed ? activeHosts(followed, context) : [];
  return hostIds.find((id) => whyClosed(address, id, context) === undefined) ?? hostIds[0];
}

/** The addresses of a server at which clients reach a service. If its other servers are in a client network, no other network replaces that. */
export function clientAddressesOn(serverId: string, service: Service, index: DesignIndex): readonly Address[] {
  const addressesOf = (id: string): readonly Address[] => index.by(Address, 'serverId', id);
  const own = addressesOf(serverId);
  const isKnown = candidateServersOf(service).includes(serverId);
  const all = clientFacing(isKnown ? candidateServersOf(service).flatMap(addressesOf) : own, index);
  const usable = all.length > 0 ? all : clientFacing(own, index);
  return own.filter((address) => usable.includes(address));
}

/** The addresses in client networks. If there are none, a sole address counts as client-facing, but several addresses do not. */
function clientFacing(addresses: readonly (Address | FloatingAddress)[], index: DesignIndex): typeof addresses {
  const specified = addresses.filter(({ networkId }) => index.find(Network, networkId)?.purpose === 'client');
  return specified.length > 0 || addresses.length > 1 ? specified : addresses;
}

/** Why clients cannot connect through the network. Only failures count: a server without an address in the network is assumed to be in it. */
function whyClosed(
  { id: addressId, networkId }: Address | FloatingAddress,
  serverId: string,
  context: PlacementContext & { readonly index: DesignIndex },
): string | undefined {
  const { index, simulation } = context;
  const { effects } = simulation;
  if (
    effects['prevents-start'].has(addressId) ||
    (effects['prevents-failover'].has(addressId) && startedOn(addressId, context)?.length === 0)
  )
    return 'the address cannot start';
  if (simulation.failed.has(networkId)) return `${formatName(index, networkId)} is down`;
  if (isSeparated(wiringOf(index, simulation), serverId, ANY_CLIENT, networkId))
    return `${formatName(index, serverId)} is cut off`;
  const own = index.by(Address, 'serverId', serverId).filter((address) => address.networkId === networkId);
  const isCutOff = own.length > 0 && own.every(({ id }) => simulation.failed.has(id));
  return isCutOff ? `${formatName(index, serverId)} is disconnected from ${formatName(index, networkId)}` : undefined;
}

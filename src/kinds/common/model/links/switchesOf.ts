import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase } from '#core/model/element.ts';
import { Address, FailureDomain, Network, Server } from '../elements/index.ts';
import { locationsOf } from '../servers/failureDomains.ts';
import { isBonded, physicalLinkOf } from './links.ts';

/** The switches that the design specifies for a network or a link. A network works while any of them works. */
export function switchesOf({ domainIds }: Network | Address, index: DesignIndex): readonly FailureDomain[] {
  return [...new Set(domainIds)]
    .flatMap((id) => index.find(FailureDomain, id) ?? [])
    .filter(({ sort }) => sort === 'switch');
}

/**
 * The switches that a link is cabled to. It works while any of them works. A single port has one cable, so it has at most one switch.
 * A link that specifies none uses those of its network.
 */
export function cabledSwitches(link: Address, index: DesignIndex): readonly FailureDomain[] {
  const port = physicalLinkOf(link, index);
  const candidates = [
    switchesOf(link, index),
    switchesOf(port, index),
    nearbySwitches(port, index),
    nearbySwitches(link, index),
  ];
  const switches = candidates.find(({ length }) => length > 0) ?? [];
  return isBonded(link, index) ? switches : switches.slice(0, 1);
}

/** The switches of a link's network, nearest to its server first. Those at other sites count only if there is no other. */
export function nearbySwitches({ networkId, serverId }: Address, index: DesignIndex): readonly FailureDomain[] {
  const [network, server] = [index.find(Network, networkId), index.find(Server, serverId)];
  const all = network ? switchesOf(network, index) : [];
  if (all.length < 2 || !server) return all;
  const places = locationsOf(server, index);
  const siteOf = (element: ElementBase) => locationsOf(element, index).find(({ scale }) => scale === 'site');
  const site = siteOf(server);
  const local = all.filter((one) => !site || (siteOf(one) ?? site) === site);
  const sharedPlaces = (one: FailureDomain): number =>
    locationsOf(one, index).filter((place) => places.includes(place)).length;
  return (local.length > 0 ? local : all).toSorted((a, b) => sharedPlaces(b) - sharedPlaces(a));
}

/** True if the network has several switches, and each of its links survives the loss of any one. */
export function hasRedundantSwitches(network: Network, index: DesignIndex): boolean {
  return (
    switchesOf(network, index).length > 1 &&
    index.by(Address, 'networkId', network.id).every((link) => cabledSwitches(link, index).length > 1)
  );
}

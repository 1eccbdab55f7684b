import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Address } from '../elements/index.ts';
import type { FloatingAddress } from '../services/floatingAddresses.ts';
import { groupOf } from '../services/serviceGroups.ts';

/** A name that the kernel accepts (at most 15 characters) and that needs no quoting. */
export function isInterfaceName(text: string): boolean {
  return /^\w[\w.-]{0,14}$/.test(text);
}

/** The interface, bond and VLAN of a link, as short labels for a diagram. */
export function linkLabels({ interfaceName, linkType, vlanId }: Address): readonly string[] {
  return [
    ...(interfaceName ? [interfaceName] : []),
    ...(linkType === 'bond' && !interfaceName?.startsWith('bond') ? ['bond'] : []),
    ...(vlanId === undefined ? [] : [`VLAN ${vlanId}`]),
  ];
}

/** The server's other addresses that the design explicitly puts on the same network port or bond. */
export function sharersOfLink(address: Address, index: DesignIndex): readonly Address[] {
  return index
    .by(Address, 'serverId', address.serverId)
    .filter(({ id, sharesLinkWithId }) => id === address.sharesLinkWithId || sharesLinkWithId === address.id);
}

/** The address that represents the port or bond of a link: the one whose link it shares, or else itself. */
export function physicalLinkOf(address: Address, index: DesignIndex): Address {
  const other = index.find(Address, address.sharesLinkWithId);
  return other?.serverId === address.serverId ? other : address;
}

/** True if the address is on a bond, directly or as a VLAN. */
export function isBonded(address: Address, index: DesignIndex): boolean {
  return physicalLinkOf(address, index).linkType === 'bond';
}

/** The one port, not a bond, that carries all links of a server to two or more networks. */
export function sharedPortOf(
  serverId: ElementId,
  networkIds: readonly ElementId[],
  index: DesignIndex,
): Address | undefined {
  const links = index.by(Address, 'serverId', serverId).filter(({ networkId }) => networkIds.includes(networkId));
  const count = new Set(networkIds).size;
  if (count < 2 || new Set(links.map(({ networkId }) => networkId)).size < count) return undefined;
  const [port, other] = new Set(links.map((link) => physicalLinkOf(link, index)));
  return other || port?.linkType === 'bond' ? undefined : port;
}

/** The servers that can host the virtual IP address. */
export function serversOfAddress({ followsId }: FloatingAddress, index: DesignIndex): readonly ElementId[] {
  return (followsId === undefined ? undefined : groupOf(followsId, index))?.serverIds ?? [];
}

function linksByServer(address: FloatingAddress, index: DesignIndex): readonly (readonly Address[])[] {
  return serversOfAddress(address, index).map((serverId) =>
    index.by(Address, 'serverId', serverId).filter(({ networkId }) => networkId === address.networkId),
  );
}

/** For each server that can host the virtual IP address, its own addresses in that network, or undefined. */
export function linksUnder(address: FloatingAddress, index: DesignIndex): readonly (Address | undefined)[] {
  return linksByServer(address, index).flatMap<Address | undefined>((links) =>
    links.length > 0 ? links : [undefined],
  );
}

/** The interface for ethmonitor to watch. The monitor is a single clone, so all servers must have that name. */
export function commonInterface(address: FloatingAddress, index: DesignIndex): string | undefined {
  const names = linksByServer(address, index).map((links) => links.flatMap((link) => link.interfaceName ?? []));
  return names[0]?.find((name) => isInterfaceName(name) && names.every((own) => own.includes(name)));
}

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

/** The servers that can host the virtual IP address. */
export function serversOfAddress({ followsId }: FloatingAddress, index: DesignIndex): readonly ElementId[] {
  return (followsId === undefined ? undefined : groupOf(followsId, index))?.serverIds ?? [];
}

/** For each server that can host the virtual IP address, its own address in that network, or undefined. */
export function linksUnder(address: FloatingAddress, index: DesignIndex): readonly (Address | undefined)[] {
  return serversOfAddress(address, index).map((serverId) =>
    index.by(Address, 'serverId', serverId).find(({ networkId }) => networkId === address.networkId),
  );
}

/** The interface for ethmonitor to watch. The monitor is a single clone, so the name must be the same on all servers. */
export function commonInterface(address: FloatingAddress, index: DesignIndex): string | undefined {
  const [name, ...others] = new Set(linksUnder(address, index).map((link) => link?.interfaceName));
  return others.length === 0 && name !== undefined && isInterfaceName(name) ? name : undefined;
}

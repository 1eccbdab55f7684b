import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { firstFree } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Address, type Network } from '../../model/elements/index.ts';
import { isBonded, physicalLinkOf, sharersOfLink } from '../../model/links/links.ts';
import { nearbySwitches, switchesOf } from '../../model/links/switchesOf.ts';

/** The addresses on the single ports that connect servers to a network, including other VLANs on these ports. */
export function unbondedLinks({ id }: Network, index: DesignIndex): readonly Address[] {
  const ports = index
    .by(Address, 'networkId', id)
    .filter((link) => !isBonded(link, index))
    .map((link) => physicalLinkOf(link, index));
  return [...new Set(ports.flatMap((port) => [port, ...sharersOfLink(port, index)]))];
}

/** An interface name for a new bond that none of the servers uses. */
export function freeBondName(links: readonly Address[], index: DesignIndex): string {
  const names = links.flatMap(({ serverId }) =>
    index.by(Address, 'serverId', serverId).map(({ interfaceName = '' }) => interfaceName.replace(/\..*/, '')),
  );
  return firstFree(names, (at) => `bond${at}`);
}

/** Replaces each single port in a network with a bond, whose second cable goes to another switch if the network has one. */
export function bondLinks(builder: EditBuilder, network: Network): void {
  const links = unbondedLinks(network, builder.index);
  const bond = freeBondName(links, builder.index);
  for (const link of links) {
    // A bond does not keep the interface name of the single port that it replaces.
    const interfaceName = link.interfaceName && (link.vlanId === undefined ? bond : `${bond}.${link.vlanId}`);
    builder.patch(link, { linkType: 'bond', interfaceName });
  }
  for (const link of builder.index.by(Address, 'networkId', network.id)) {
    const [own, ...more] = switchesOf(link, builder.index);
    const second = own && more.length === 0 && nearbySwitches(link, builder.index).find((one) => one !== own);
    if (second) builder.patch(link, { domainIds: [...(link.domainIds ?? []), second.id] });
  }
}

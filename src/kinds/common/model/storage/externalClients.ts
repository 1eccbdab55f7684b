import { field } from '#core/model/field.ts';
import { z } from '#core/schema.ts';
import { subnetFormat } from '../values/addressFormats.ts';
import { ref } from '#core/model/reference.ts';
import type { ElementId, ElementBase } from '#core/model/element.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Box } from '../elements/index.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { parseSubnet } from '#core/network/subnet.ts';

/** The fields by which network storage serves clients that are not servers of the design. */
export const externalClientFields = {
  externalClients: field(z.array(z.string().max(300)).max(1_000).optional(), {
    label: 'External clients',
    help: 'Subnets, IP addresses or hostnames of clients that Quorate does not configure.',
    format: subnetFormat,
  }),
  clientBoxIds: field(z.array(ref('box', 'drop')).optional(), {
    label: 'Client boxes',
    help: 'Each is allowed by its address.',
    advanced: true,
  }),
};

export interface ServingStorage extends ElementBase {
  readonly externalClients?: readonly string[] | undefined;
  readonly clientBoxIds?: readonly ElementId[] | undefined;
}

export function canServeExternalClients(element: ElementBase, { catalog }: DesignIndex): boolean {
  return catalog.get(element.type)?.fields['externalClients'] !== undefined;
}

export function clientBoxesOf({ clientBoxIds = [] }: ServingStorage, index: DesignIndex): readonly Box[] {
  return clientBoxIds.flatMap((id) => index.find(Box, id) ?? []);
}

export function storageServing(box: Box, index: DesignIndex): readonly ServingStorage[] {
  return index.referrers(box.id).flatMap(({ element, path }) => (path[0] === 'clientBoxIds' ? element : []));
}

/** A name that ends in a number is a mistyped address. */
export function isClientEntry(text: string): boolean {
  return isFirewallSource(text) || (isHostName(text) && !/(?:^|\.)\d+$/.test(text));
}

export function isFirewallSource(text: string): boolean {
  return isIpAddress(text) || parseSubnet(text) !== undefined;
}

/** The sources of an `OpenPort` for these clients. `*` admits everyone. Other patterns and netgroups have no address. */
export function firewallSources(clients: readonly string[]): readonly string[] {
  return clients.includes('*') ? ['*'] : [...new Set(clients)].filter(isClientEntry);
}

/** The valid subnets, addresses and hostnames, each once. A rule reports the others. */
export function externalClientsOf(storage: ServingStorage, index: DesignIndex): readonly string[] {
  const ofBoxes = clientBoxesOf(storage, index).flatMap(({ address }) => address ?? []);
  return [...new Set([...(storage.externalClients ?? []), ...ofBoxes])].filter(isClientEntry);
}

/** The text for the diagram. Boxes have a line instead. */
export function externalClientDetails({ externalClients = [] }: ServingStorage): string[] {
  return externalClients.map((client) => `for ${client}`);
}

/** True for a subnet that contains every address, such as 0.0.0.0/0 or ::/0. */
export function isEveryone(client: string): boolean {
  return parseSubnet(client)?.prefix === 0;
}

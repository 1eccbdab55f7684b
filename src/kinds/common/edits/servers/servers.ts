import { claimsOn, isUnclaimed } from '#core/claims/allocate.ts';
import { claimsOf } from '#core/claims/claim.ts';
import { createClaimTable } from '#core/claims/claimTable.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { firstUnusedName } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { SERVER_NAME } from '../../model/claims.ts';
import { Network, Server } from '../../model/elements/index.ts';
import { HOST_NAMES } from '../../model/namespaces.ts';
import { addDisk } from '../storage/disks.ts';
import { assignAddress, createAddressAssigner, nextFreeHostName } from '../networks/networks.ts';

export interface NewServer {
  readonly hostName?: string;
  readonly siteId?: ElementId | undefined;
}

/** Adds a server with an OS disk and an address in every client network. */
export function addServer(
  builder: EditBuilder,
  { hostName = nextServerName(builder.index), siteId }: NewServer = {},
  assign: typeof assignAddress = assignAddress,
): Server {
  const server = builder.add(Server, hostName, { hostName, ...(siteId === undefined ? {} : { siteId }) });
  addDisk(builder, server.id, 'os');
  for (const network of builder.index.all(Network)) {
    if (network.purpose === 'client') assign(builder, server.id, network.id);
  }
  return server;
}

/**
 * Returns a function that adds servers like `addServer`, without indexing the design again for each. Nothing else may change the design while it is in
 * use. A server whose hostname is invalid or taken gets the next free one.
 */
export function createServerAdder(builder: EditBuilder, hasAddresses: boolean): (hostName: string) => Server {
  const { index } = builder;
  const [assign, added] = [createAddressAssigner(index), createClaimTable(HOST_NAMES)];
  const unindexed: EditBuilder = Object.create(builder, { index: { value: index } }) as EditBuilder;
  return (wanted) => {
    const isFree =
      isUnclaimed(index, { namespace: HOST_NAMES }, wanted) &&
      claimsOn(index, { namespace: HOST_NAMES }, wanted, added).length === 0;
    const hostName = isHostName(wanted) && isFree ? wanted : nextServerName(builder.index);
    const server = addServer(unindexed, { hostName }, hasAddresses ? assign : () => undefined);
    for (const claim of claimsOf(server, SERVER_NAME, index)) added.add(claim);
    return server;
  };
}

/** Adds a server that continues the names of its peers, or else is numbered after `stem`. It goes to their location if they have only one. */
export function addServerAmong(builder: EditBuilder, peerIds: readonly ElementId[], stem?: string): Server {
  const { index } = builder;
  const peers = peerIds.flatMap((id) => index.find(Server, id) ?? []);
  const hostName =
    continueHostNames(peers, index) ??
    (stem === undefined ? nextServerName(index) : firstUnusedName(index, (at) => `${stem}${at + 1}`, HOST_NAMES));
  const [siteId, ...others] = new Set(peers.map((peer) => peer.siteId));
  return addServer(builder, { hostName, siteId: others.length === 0 ? siteId : undefined });
}

/** What numbered hosts have in common: "pg#.example.org" for pg01.example.org. Undefined for a name without a number. */
export function hostNamePattern(hostName: string): string | undefined {
  const pattern = hostName.toLowerCase().replace(/^([^.]*?)\d+(?=[^.\d]*(?:\.|$))/, '$1#');
  return pattern.includes('#') ? pattern : undefined;
}

/** The next name after the last numbered one: pg03 after pg01 and pg02. */
export function continueHostNames(
  hosts: readonly { readonly hostName: string }[],
  index: DesignIndex,
): string | undefined {
  const last = hosts.findLast(({ hostName }) => hostNamePattern(hostName))?.hostName ?? '';
  const [, start, digits, end] = /^([^.]*?)(\d{1,9})([^.\d]*(?:\..*)?)$/.exec(last) ?? [];
  const numbered = (at: number): string =>
    `${start}${String(Number(digits) + at + 1).padStart(digits?.length ?? 0, '0')}${end}`;
  return digits && firstUnusedName(index, numbered, HOST_NAMES);
}

/** A server without peers continues a series only if all servers are in it, and the user has started it. */
function nextServerName(index: DesignIndex): string {
  const servers = index.all(Server);
  const isSeries =
    new Set(servers.map(({ hostName }) => hostNamePattern(hostName))).size === 1 &&
    servers.some(({ hostName, valueOrigins }) => valueOrigins?.['hostName'] !== `example:${hostName}`);
  return (isSeries ? continueHostNames(servers, index) : undefined) ?? nextFreeHostName(index);
}

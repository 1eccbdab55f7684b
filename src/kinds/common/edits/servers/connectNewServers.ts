import type { EditBuilder } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Address, FailureDomain, Server } from '../../model/elements/index.ts';
import { locationsOf } from '../../model/servers/failureDomains.ts';
import { switchesOf } from '../../model/links/switchesOf.ts';
import { addDomain, putInOwnSite } from './failureDomains.ts';

/**
 * Gives each server that `before` lacks a location, power and switches, if the servers in its networks have them. Otherwise it would
 * survive failures only because its dependencies are not specified.
 */
export function connectNewServers(builder: EditBuilder, before: DesignIndex): void {
  for (const { id, siteId } of builder.index.all(Server).filter((server) => !before.get(server.id))) {
    const links = builder.index.by(Address, 'serverId', id);
    const peerIds = links.flatMap(({ networkId }) =>
      before.by(Address, 'networkId', networkId).map((one) => one.serverId),
    );
    const peers = [...new Set(peerIds)].flatMap((one) => before.find(Server, one) ?? []);
    if (siteId === undefined)
      putInOwnSite(
        builder,
        id,
        peers.flatMap((peer) => (peer.siteId === undefined ? [] : peer.id)),
      );
    for (const sort of ['power-feed', 'switch'] as const) connectServer(builder, id, peers, sort);
    for (const link of links) connectLink(builder, link, before);
  }
}

function connectServer(
  builder: EditBuilder,
  id: ElementId,
  peers: readonly Server[],
  sort: FailureDomain['sort'],
): void {
  const { index } = builder;
  const server = index.find(Server, id);
  const domainsOf = ({ domainIds = [] }: Server): readonly FailureDomain[] =>
    domainIds.flatMap((one) => index.find(FailureDomain, one) ?? []).filter((domain) => domain.sort === sort);
  const used = peers.flatMap(domainsOf);
  if (!server || used.length === 0 || domainsOf(server).length > 0) return;
  const usable = peers.filter((peer) => isAtSameSite(peer, server, index)).flatMap(domainsOf);
  const domain = usable.find((one) => canSupply(one, server, index)) ?? addDomain(builder, sort, server.siteId);
  builder.patch(server, { domainIds: [...(server.domainIds ?? []), domain.id] });
}

function connectLink(builder: EditBuilder, link: Address, before: DesignIndex): void {
  const { index } = builder;
  const server = index.find(Server, link.serverId);
  const used = before.by(Address, 'networkId', link.networkId).flatMap((other) => switchesOf(other, before));
  if (!server || used.length === 0 || switchesOf(link, index).length > 0) return;
  const { id } = used.find((one) => canSupply(one, server, index)) ?? addDomain(builder, 'switch', server.siteId);
  builder.patch(link, { domainIds: [...(link.domainIds ?? []), id] });
}

/** A feed or switch in another rack, room or site is not available to a server. */
function canSupply({ siteId }: FailureDomain, server: Server, index: DesignIndex): boolean {
  return siteId === undefined || locationsOf(server, index).some(({ id }) => id === siteId);
}

function isAtSameSite(a: Server, b: Server, index: DesignIndex): boolean {
  const [first, second] = [a, b].map((one) => locationsOf(one, index).find(({ scale }) => scale === 'site'));
  return first === second;
}

import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { identify, type Identified } from '#core/model/identifiers.ts';
import { placementOf, type SimulationState } from '#core/model/simulationState.ts';
import type { Offer } from '#core/storage/offer.ts';
import { groupOf, isExternal, Mount, sourceOffer, uniqueNames } from '#kinds/common/index.ts';
import { NfsServer } from '../model/elements.ts';
import { floatingAddressOf } from '../model/nfsHosts.ts';
import { sharedDaemonOf } from '../model/sharedDaemon.ts';

/** The Pacemaker ids of the NFS servers whose mount fails over. */
export const idsOfServers = memoize((index: DesignIndex): ReadonlyMap<ElementId, Identified> => {
  const unique = uniqueNames();
  return new Map(
    index.all(NfsServer).flatMap((server) => {
      const group = groupOf(server.mountId, index);
      return group ? [[server.id, identify(index, [server], 'resource', unique(`p_nfs_${group.name}`))] as const] : [];
    }),
  );
});

/** The Pacemaker id of a clustered NFS server. Undefined if its mount does not fail over, in which case nothing starts it. */
export function nfsManagedId(server: NfsServer, index: DesignIndex): string | undefined {
  return idsOfServers(index).get(server.id)?.id;
}

/** The simulation context needed to determine where an NFS server runs. */
export interface ServingContext {
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
  offerOf(elementId: ElementId, serverId: ElementId): Offer;
}

/** A node that currently runs a clustered NFS server, with its access to the storage. */
export interface ServingNode {
  readonly serverId: ElementId;
  /** The access that the node has to the mounted storage. */
  readonly offer: Offer;
}

/**
 * Where a clustered NFS server currently runs with its virtual IP address: on one node, on several in a split brain, or nowhere,
 * with the reason.
 */
export function servingNodes(
  server: NfsServer,
  { index, simulation, offerOf }: ServingContext,
): { readonly places: readonly ServingNode[]; readonly why: string } {
  const managedId = nfsManagedId(server, index);
  const mount = index.find(Mount, server.mountId);
  if (managedId === undefined || !mount || (mount.sourceId === undefined && !isExternal(mount))) {
    return { places: [], why: `The mount that ${server.name} exports is not managed by a cluster.` };
  }
  const address = floatingAddressOf(server, index);
  if (!address) return { places: [], why: `${server.name} has no virtual IP address.` };
  // A shared daemon runs on all nodes, but the exports and the address run on the node that has the mount.
  const group = sharedDaemonOf(server, index) && groupOf(mount.id, index);
  const mountId = group && identify(index, group.mounts.slice(0, 1), 'resource', `p_fs_${group.name}`).id;
  const { startedOn } = placementOf(simulation, mountId ?? managedId);
  const running = startedOn.filter((serverId) => !simulation.failed.has(serverId));
  const { effects } = simulation;
  const isPinned = effects['prevents-failover'].has(address.id) && !running.includes(mount.serverId);
  if (running.length > 0 && (isPinned || effects['prevents-start'].has(address.id)))
    return { places: [], why: `The virtual IP address of ${server.name} cannot start.` };
  const isReadOnly = mount.options.includes('ro');
  const offers = running.map((serverId) => ({
    serverId,
    offer: narrow(sourceOffer(mount, serverId, { offerOf }), isReadOnly),
  }));
  const places = offers.filter(({ offer }) => offer.access !== 'none');
  const [first] = startedOn;
  const lost =
    first === undefined ? 'is not running' : `is unavailable because ${index.get(first)?.name ?? first} is down`;
  return { places, why: offers[0]?.offer.why ?? `${server.name} ${lost}.` };
}

function narrow(offer: Offer, isReadOnly: boolean): Offer {
  return isReadOnly && offer.access === 'read-write' ? { ...offer, access: 'read-only' } : offer;
}

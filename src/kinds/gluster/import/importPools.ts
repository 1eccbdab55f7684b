import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { slugOf } from '#core/model/slug.ts';
import { enclosing, type DrawnPart } from '#import/exported/drawnTopology.ts';
import type { Storage, TopologyImport } from '#import/exported/topologyImport.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../model/elements.ts';
import { findVolumes, type DrawnVolume } from './findVolumes.ts';

/** Imports the GlusterFS pools, volumes and bricks of an exported diagram. */
export function importPools(context: TopologyImport): void {
  const { builder } = context;
  const volumes = findVolumes(context).filter(({ bricks }) => bricks.length > 0);
  const poolOf = ({ bricks }: DrawnVolume): DrawnPart | undefined =>
    bricks.flatMap((brick) => enclosing(brick, 'pool') ?? [])[0];
  const volumesIn = groupBy(volumes, poolOf);
  const serversIn = groupBy(context.parts('server'), (server) => enclosing(server, 'pool'));
  // Look up the bricks' disks first: after a volume is imported, its disks resolve to that volume, but may hold other volumes' bricks too.
  const backings = new Map(volumes.flatMap(({ bricks }) => bricks).map((part) => [part, backingOf(part, context)]));
  for (const frame of new Set([...context.parts('pool'), ...volumesIn.keys()])) {
    const own = volumesIn.get(frame) ?? [];
    const holders = own.flatMap(({ bricks }) => bricks.flatMap((brick) => enclosing(brick, 'server') ?? []));
    const peers = [...new Set([...((frame && serversIn.get(frame)) ?? []), ...holders])];
    const peerIds = peers.flatMap((peer) => context.idOf(peer) ?? []);
    const networkId = context.networks.shared('storage', peerIds);
    const poolId = frame ? context.add(Pool, frame, { networkId }) : builder.add(Pool, 'GlusterFS', { networkId });
    if (!frame) {
      context.assume('The graph shows no GlusterFS pool. One was added for all servers with bricks.');
      if (context.parts('pool').length === 0) context.hiddenLayers.add('gluster-pools');
    }
    for (const peer of peers) builder.add(Peer, peer.name, { poolId, serverId: context.idOf(peer) ?? '' });
    const [only, another] = own.map((volume) => addVolume(volume, { poolId, networkId, backings }, context));
    if (frame && only && !another) context.storage.set(frame, only);
  }
}

function backingOf(part: DrawnPart, context: TopologyImport): Storage | undefined {
  const use = part.role === 'layer' ? context.linksFrom(part, 'use')[0] : undefined;
  const storage = context.storage.get(use?.to ?? part);
  if (storage?.form !== 'block') return undefined;
  if (use) context.take(use.link);
  return storage;
}

interface PoolFacts {
  readonly poolId: ElementId;
  readonly networkId: ElementId;
  readonly backings: ReadonlyMap<DrawnPart, Storage | undefined>;
}

function addVolume(
  { card, volumeName, bricks, thinArbiter, ...layout }: DrawnVolume,
  { poolId, networkId, backings }: PoolFacts,
  context: TopologyImport,
): Storage {
  const { builder } = context;
  const name = card?.name ?? `gv${builder.all(GlusterVolume).length}`;
  const thinArbiterId = context.idOf(thinArbiter);
  const id = builder.add(GlusterVolume, name, {
    ...layout,
    poolId,
    volumeName: volumeName || name,
    quorumType: 'default',
    serverQuorum: 'off',
    pingTimeout: 20,
    ...(thinArbiterId !== undefined && { thinArbiterId }),
  });
  context.assume('Brick directories and GlusterFS options have their defaults.');
  const addClient = (serverId: ElementId): void => context.networks.attach(networkId, [serverId]);
  if (thinArbiterId !== undefined) addClient(thinArbiterId);
  const storage: Storage = { id, name, form: 'files', addClient };
  for (const part of card ? [card] : bricks) context.storage.set(part, storage);
  if (card) context.represent(card, id);
  context.take(...bricks, ...(card ? [card] : []));
  const counts = new Map<ElementId, number>();
  bricks.forEach((part, position) => {
    const [serverId = '', backing] = [context.serverIdOf(part), backings.get(part)];
    const count = (counts.get(serverId) ?? 0) + 1;
    counts.set(serverId, count);
    backing?.addClient?.(serverId);
    builder.add(Brick, part.role === 'layer' ? part.name : `Brick ${position + 1}`, {
      volumeId: id,
      serverId,
      position,
      path: `/data/glusterfs/${slugOf(name)}${count > 1 ? `-${count}` : ''}/brick`,
      ...(backing && { backingId: backing.id }),
    });
  });
  return storage;
}

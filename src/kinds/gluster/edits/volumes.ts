import { firstUnclaimed } from '#core/claims/allocate.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { firstUnusedName } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  assignAddress,
  Disk,
  findOrAddMatchingDisk,
  joinNetwork,
  PATHS,
  Server,
  addServerAmong,
  type Network,
} from '#kinds/common/index.ts';
import { bricksOf, bricksPerSet } from '../model/brickSets.ts';
import { VOLUME_NAME } from '../model/claims.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../model/elements.ts';

/** A replicated volume grows as a single set up to this many bricks: a third brick makes it replica 3. */
const LARGEST_SINGLE_SET = 3;

/** The smallest pool that keeps a majority after losing a peer. Server quorum is only useful from this size. */
const LEAST_MAJORITY = 3;

/** Adds a pool on the storage network, and creates that network if necessary. */
export function addPool(builder: EditBuilder, network?: Network): Pool {
  const count = builder.index.all(Pool).length;
  const pool = builder.add(Pool, count === 0 ? 'GlusterFS' : `GlusterFS ${count + 1}`, {});
  builder.patch(pool, { networkId: (network ?? joinNetwork(builder, 'storage', [])).id });
  return pool;
}

/** Adds a replicated volume without bricks. */
export function addGlusterVolume(builder: EditBuilder, poolId: ElementId): GlusterVolume {
  const volumeName = firstUnusedName(builder.index, (at) => `gv${at}`, VOLUME_NAME.namespace);
  return builder.add(GlusterVolume, volumeName, {
    poolId,
    volumeName,
    form: 'replicate',
    setSize: 2,
    redundancy: 0,
    quorumType: 'default',
    serverQuorum: peersOf(builder.index, poolId) >= LEAST_MAJORITY ? 'on' : 'off',
    pingTimeout: 20,
  });
}

/** Makes a server a peer of this pool only, with an address in its network. */
export function joinPool(builder: EditBuilder, poolId: ElementId, serverId: ElementId): void {
  const [known] = builder.index.by(Peer, 'serverId', serverId);
  const name = builder.index.find(Server, serverId)?.hostName ?? 'peer';
  if (known) builder.patch(known, { poolId });
  else builder.add(Peer, name, { poolId, serverId });
  const networkId = builder.index.find(Pool, poolId)?.networkId;
  if (networkId !== undefined) assignAddress(builder, serverId, networkId);
}

/** A server is in one pool only. It cannot join this one while it has a brick in another. */
export function whyServerCannotJoin(index: DesignIndex, poolId: ElementId, serverId: ElementId): string | undefined {
  const volume = index
    .by(Brick, 'serverId', serverId)
    .map((brick) => index.find(GlusterVolume, brick.volumeId))
    .find((one) => one && one.poolId !== poolId);
  const server = index.find(Server, serverId);
  return volume && server && `${server.name} has a brick of ${volume.name} in another pool. Delete that brick first.`;
}

/** Removes a server from a pool. Its bricks, if any, remain and cause a finding. */
export function leavePool(builder: EditBuilder, poolId: ElementId, serverId: ElementId): void {
  const peers = builder.index.by(Peer, 'serverId', serverId).filter((peer) => peer.poolId === poolId);
  builder.remove(peers.map((peer) => peer.id));
}

/** A brick of the volume on the server whose disk was deleted. */
export function brickWithoutDisk(index: DesignIndex, volume: GlusterVolume, serverId: ElementId): Brick | undefined {
  return bricksOf(index, volume).find((brick) => brick.serverId === serverId && brick.backingId === undefined);
}

/**
 * Adds a brick on a data disk, and makes its server a peer. It replaces a deleted disk or brick, or else is appended. A single set grows to at most
 * three bricks.
 */
export function addBrick(builder: EditBuilder, volumeId: ElementId, disk: Disk): void {
  const volume = builder.index.find(GlusterVolume, volumeId);
  if (!volume) return;
  const isPeer = builder.index.by(Peer, 'serverId', disk.serverId).some((peer) => peer.poolId === volume.poolId);
  if (!isPeer) joinPool(builder, volume.poolId, disk.serverId);
  const bricks = bricksOf(builder.index, volume);
  const bare = brickWithoutDisk(builder.index, volume, disk.serverId);
  if (bare) return builder.patch(bare, { backingId: disk.id });
  const position = gapIn(volume, bricks) ?? (bricks.at(-1)?.position ?? -1) + 1;
  builder.add(Brick, `Brick ${position + 1}`, {
    volumeId,
    serverId: disk.serverId,
    backingId: disk.id,
    position,
    path: brickPath(builder.index, volume, disk.serverId),
  });
  if (joinsFirstSet(volume, bricks.length)) builder.patch(volume, { setSize: Math.max(2, bricks.length + 1) });
  const becomesSafe = bricks.length + 1 === LEAST_MAJORITY && peersOf(builder.index, volume.poolId) >= LEAST_MAJORITY;
  if (becomesSafe) builder.patch(volume, { serverQuorum: 'on' });
}

/** The position of a deleted brick, while the sets are incomplete without it. Filling it keeps the later bricks in their sets. */
function gapIn(volume: GlusterVolume, bricks: readonly Brick[]): number | undefined {
  const at = bricks.findIndex(({ position }, nth) => position !== nth);
  return at === -1 || bricks.length % bricksPerSet(volume) === 0 ? undefined : at;
}

function peersOf(index: DesignIndex, poolId: ElementId): number {
  return index.by(Peer, 'poolId', poolId).length;
}

/** True if the next brick would join the first set instead of starting a new set. */
export function joinsFirstSet(volume: GlusterVolume, brickCount: number): boolean {
  return volume.form === 'replicate' && brickCount < LARGEST_SINGLE_SET && volume.setSize <= LARGEST_SINGLE_SET;
}

/** The label suffix for an edit whose brick raises the replica count. */
export function growthSuffix(volume: GlusterVolume, index: DesignIndex): string {
  const { length } = bricksOf(index, volume);
  return joinsFirstSet(volume, length) && length >= volume.setSize ? `, making it replica ${length + 1}` : '';
}

/** The existing bricks in the set that the next brick would join. */
export function bricksInSameSet(index: DesignIndex, volume: GlusterVolume): readonly Brick[] {
  const bricks = bricksOf(index, volume);
  if (joinsFirstSet(volume, bricks.length)) return bricks;
  const [gap, size] = [gapIn(volume, bricks), bricksPerSet(volume)];
  if (gap === undefined) return bricks.slice(bricks.length - (bricks.length % size));
  return bricks.filter(({ position }) => Math.floor(position / size) === Math.floor(gap / size));
}

function brickPath(index: DesignIndex, volume: GlusterVolume, serverId: ElementId): string {
  // Each brick has a distinct path, so that it does not start on a disk that was swapped with another.
  const stem = `/data/glusterfs/${volume.volumeName}`;
  const mountPoint = firstUnclaimed(index, { namespace: PATHS, scopes: [serverId] }, (at) =>
    at === 0 ? stem : `${stem}-${at + 1}`,
  );
  return `${mountPoint}/brick${mountPoint.slice(stem.length + 1)}`;
}

/** Adds bricks until there are `count`: on `firstId`, then on peers without a brick, then on new servers. */
export function fillBrickSet(
  builder: EditBuilder,
  volumeId: ElementId,
  { count, firstId }: { count: number; firstId?: ElementId },
): void {
  for (let guard = 0; guard < count; guard += 1) {
    const volume = builder.index.find(GlusterVolume, volumeId);
    if (!volume || bricksOf(builder.index, volume).length >= count) return;
    const serverId =
      firstId !== undefined && guard === 0
        ? firstId
        : (idlePeers(builder.index, volume)[0] ?? addPeer(builder, volume.poolId));
    addBrick(builder, volumeId, findOrAddMatchingDisk(builder, referenceDisk(builder.index, volume), serverId));
  }
}

/** The disk whose size another brick must match. None for an arbiter, which holds only metadata. */
export function referenceDisk(index: DesignIndex, volume: GlusterVolume): Disk | undefined {
  return volume.form === 'arbiter' ? undefined : index.find(Disk, bricksOf(index, volume)[0]?.backingId);
}

function idlePeers(index: DesignIndex, volume: GlusterVolume): ElementId[] {
  const busy = new Set(bricksOf(index, volume).map((brick) => brick.serverId));
  return index.by(Peer, 'poolId', volume.poolId).flatMap((peer) => (busy.has(peer.serverId) ? [] : [peer.serverId]));
}

/** Adds a server to the pool: gluster1, gluster2 … */
export function addPeer(builder: EditBuilder, poolId: ElementId): ElementId {
  const peerIds = builder.index.by(Peer, 'poolId', poolId).map(({ serverId }) => serverId);
  const server = addServerAmong(builder, peerIds, 'gluster');
  joinPool(builder, poolId, server.id);
  return server.id;
}

import type { ElementId } from '#core/model/element.ts';
import { createReachCounter, type ConnectivityState } from '#kinds/common/index.ts';
import { Peer, Pool, type GlusterVolume } from '../model/elements.ts';
import { memoizeText, memoizeFor } from '#core/lazy.ts';

/** The default server quorum ratio in percent. With it, half of a pool is not enough. */
export const SERVER_QUORUM_RATIO = 51;

/**
 * How many of `total` peers, including itself, a glusterd must reach to run its bricks: the pool's ratio, rounded up, at least 1
 * (glusterd-server-quorum.c, GlusterFS 10).
 */
export function peersNeeded(pool: Pool | undefined, total: number): number {
  return Math.max(1, Math.ceil((total * (pool?.serverQuorumRatio ?? SERVER_QUORUM_RATIO)) / 100));
}

/**
 * True if the glusterd of the server has lost server quorum and has stopped the bricks of the volume. It counts peers, not
 * bricks.
 */
export function stopsBricks(volume: GlusterVolume, serverId: ElementId, wiring: ConnectivityState): boolean {
  if (volume.serverQuorum === 'off' || wiring.failed.has(serverId)) return false;
  return !hasServerQuorum(volume.poolId, serverId, wiring);
}

export function hasServerQuorum(poolId: ElementId, serverId: ElementId, wiring: ConnectivityState): boolean {
  const { reached, total } = peerCounter(wiring, poolId)(serverId);
  return reached >= peersNeeded(wiring.index.find(Pool, poolId), total);
}

/** Counts the pool's peers, and the peers that the server reaches, including itself. */
export function countPeers(
  volume: GlusterVolume,
  serverId: ElementId,
  wiring: ConnectivityState,
): { readonly reached: number; readonly total: number } {
  return peerCounter(wiring, volume.poolId)(serverId);
}

const peerCounter = memoizeFor((wiring: ConnectivityState, poolId: ElementId) => {
  const peers = wiring.index.by(Peer, 'poolId', poolId);
  const serverIds = peers.filter(({ id }) => !wiring.failed.has(id)).map(({ serverId }) => serverId);
  const countFrom = createReachCounter(wiring, serverIds, wiring.index.find(Pool, poolId)?.networkId);
  return memoizeText((serverId) => ({ reached: countFrom(serverId), total: peers.length }));
});

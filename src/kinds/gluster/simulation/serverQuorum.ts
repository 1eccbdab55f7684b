import type { ElementId } from '#core/model/element.ts';
import { isConnected, type ConnectivityState } from '#kinds/common/index.ts';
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
  const { reached, total } = countPeers(volume, serverId, wiring);
  return reached < peersNeeded(wiring.index.find(Pool, volume.poolId), total);
}

/** Counts the pool's peers, and the peers that the server reaches, including itself. */
export function countPeers(
  volume: GlusterVolume,
  serverId: ElementId,
  wiring: ConnectivityState,
): { readonly reached: number; readonly total: number } {
  return peerCounter(wiring, volume.poolId)(serverId);
}

const peerCounter = memoizeFor((wiring: ConnectivityState, poolId: ElementId) =>
  memoizeText((serverId) => {
    const networkId = wiring.index.find(Pool, poolId)?.networkId;
    const peers = wiring.index.by(Peer, 'poolId', poolId);
    const reached = peers.filter(
      (peer) => !wiring.failed.has(peer.id) && isConnected(wiring, serverId, peer.serverId, networkId),
    );
    return { reached: reached.length, total: peers.length };
  }),
);

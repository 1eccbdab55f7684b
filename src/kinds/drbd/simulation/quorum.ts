import type { ElementId } from '#core/model/element.ts';
import { Address, isLinked } from '#kinds/common/index.ts';
import type { Replica } from '../model/elements.ts';
import { quorumPolicyOf } from '../model/quorumPolicy.ts';
import { isConnectedTo, isUp } from './connect.ts';
import { hasDrbdQuorum, type DrbdVoteInput } from './countDrbdQuorum.ts';
import { primariesOf } from './primaries.ts';
import { hasFencing } from './recordWrites.ts';
import { diskful, logEvent, replicaOn, serverName, updateReplica, type ResourceContext } from './resourceContext.ts';

/** Recomputes the DRBD quorum of every replica from its current connections and its previous state. */
export function countQuorum(scene: ResourceContext): void {
  const policy = quorumPolicyOf(scene.resource, diskful(scene).length);
  const leastCopies = scene.resource.minimumRedundancy;
  for (const { serverId, role } of scene.replicas) {
    if (!isUp(scene, serverId)) {
      updateReplica(scene, serverId, { quorate: policy === 'off', quorumWith: [] });
      continue;
    }
    const before = replicaOn(scene, serverId);
    const wins = (arePeersBanned: boolean): boolean =>
      hasDrbdQuorum(ballotOf(scene, serverId, role === 'tie-breaker', arePeersBanned), policy, leastCopies);
    const isUnaided = wins(false);
    const quorate = isUnaided || (outdatesPeers(scene, serverId) && wins(true));
    if (quorate && !isUnaided) waitForHandler(scene, serverId);
    const heard = scene.replicas.map((replica) => replica.serverId).filter((id) => isConnectedTo(scene, serverId, id));
    updateReplica(scene, serverId, { quorate, quorumWith: quorate ? [serverId, ...heard] : before.quorumWith });
    if (role !== 'tie-breaker' && quorate !== before.quorate) describeQuorum(scene, serverId, quorate);
  }
}

function describeQuorum(scene: ResourceContext, serverId: ElementId, quorate: boolean): void {
  const verb = quorate ? 'has' : 'has lost';
  const text = `${serverName(scene, serverId)} ${verb} DRBD quorum for ${scene.name}.`;
  const effect = scene.resource.onNoQuorum === 'suspend-io' ? 'Writes are suspended.' : 'Writes fail with I/O errors.';
  logEvent(scene, { text, why: quorate ? '' : effect, mood: quorate ? 'good' : 'bad' }, [serverId]);
}

/**
 * A primary has no quorum until its fence-peer handler returns. A monitor in that time removes its promotion score
 * (ocf:linbit:drbd, drbd_update_master_score).
 */
function waitForHandler(scene: ResourceContext, serverId: ElementId): void {
  const { resource, context } = scene;
  if (replicaOn(scene, serverId).waitedAt === context.at) return;
  updateReplica(scene, serverId, { waitedAt: context.at });
  const text = `${serverName(scene, serverId)} has no DRBD quorum for ${scene.name} until its fence-peer handler returns.`;
  const why =
    resource.onNoQuorum === 'suspend-io'
      ? 'Writes wait. If Pacemaker happens to check the resource meanwhile, it restarts the services on the same server.'
      : 'Writes fail with I/O errors, so the filesystem shuts down, and Pacemaker restarts the services on the same server.';
  logEvent(scene, { text, why, mood: 'bad' }, [serverId]);
}

/**
 * True for a primary whose fence-peer handler bans the peers that it has lost. The handler needs only the quorum of Pacemaker. The
 * peers then count as outdated and do not vote (drbd_nl.c, conn_try_outdate_peer). An isolated primary lacks that quorum.
 */
function outdatesPeers(scene: ResourceContext, serverId: ElementId): boolean {
  const { resource, replicas, context } = scene;
  const networkIds = context.index.by(Address, 'serverId', serverId).map(({ networkId }) => networkId);
  const isReachable = ({ serverId: id }: Replica): boolean =>
    id !== serverId && isLinked({ between: [serverId, id], networkIds }, context.index, context.simulation);
  return (
    hasFencing(scene) &&
    replicaOn(scene, serverId).disk === 'UpToDate' &&
    primariesOf(resource, context.simulation).includes(serverId) &&
    replicas.some(isReachable)
  );
}

function ballotOf(
  scene: ResourceContext,
  serverId: ElementId,
  isTieBreaker: boolean,
  arePeersBanned: boolean,
): DrbdVoteInput {
  const own = replicaOn(scene, serverId);
  const remembered = own.quorumWith.length > 0 ? own.quorumWith : scene.replicas.map((replica) => replica.serverId);
  const others = diskful(scene).filter((replica) => replica.serverId !== serverId);
  const connected = others.filter((other) => isConnectedTo(scene, serverId, other.serverId));
  const absent = others.filter((other) => !connected.includes(other));
  const outdated = absent.filter((other) => arePeersBanned || replicaOn(scene, other.serverId).disk === 'Outdated');
  const quorumless = absent.filter((other) => !outdated.includes(other) && !remembered.includes(other.serverId));
  const good = [...connected.map((other) => other.serverId), ...(isTieBreaker ? [] : [serverId])];
  const upToDate = good.filter((id) => replicaOn(scene, id).disk === 'UpToDate').length;
  const ties = scene.replicas.filter((other) => other.role === 'tie-breaker' && other.serverId !== serverId);
  const tieBreakers = ties.filter((other) => isConnectedTo(scene, serverId, other.serverId)).length;
  return {
    upToDate,
    present: good.length - upToDate,
    outdated: outdated.length,
    quorumless: quorumless.length,
    unknown: absent.length - outdated.length - quorumless.length,
    tieBreakers,
    missingTieBreakers: ties.length - tieBreakers,
    hadQuorum: own.quorate,
  };
}

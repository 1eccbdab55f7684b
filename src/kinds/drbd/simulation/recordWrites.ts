import type { ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import { managedIdOf } from '../model/drbdDevice.ts';
import { isConnectedTo, isUp } from './connect.ts';
import { isAhead } from './isAhead.ts';
import { isManaged, primariesOf } from './primaries.ts';
import { diskful, logEvent, replicaOn, serverName, updateReplica, type ResourceContext } from './resourceContext.ts';

/**
 * Simulates writes on the primaries. If a replica misses them, a new data generation begins. Its disk is marked outdated if the
 * fence-peer handler or a common peer can reach it, so that old data is not promoted.
 */
export function recordWrites(scene: ResourceContext): void {
  holdBackRival(scene);
  for (const primary of primariesOf(scene.resource, scene.context.simulation)) {
    if (!replicaOn(scene, primary).quorate) continue;
    const holders = diskful(scene).map((replica) => replica.serverId);
    const receivers = holders.filter(
      (id) => replicaOn(scene, id).disk === 'UpToDate' && (id === primary || isConnectedTo(scene, primary, id)),
    );
    if (receivers.length === 0) continue;
    const behind = holders.filter((id) => !receivers.includes(id));
    beginGeneration(scene, primary, receivers, behind);
    for (const id of behind.filter((other) => isHeldBack(scene, primary, other))) outdate(scene, id);
  }
}

/** Starts a new generation if a replica that misses the writes would otherwise look up to date. */
function beginGeneration(
  scene: ResourceContext,
  primary: ElementId,
  receivers: readonly ElementId[],
  behind: readonly ElementId[],
): void {
  const current = replicaOn(scene, receivers[0] ?? primary).generations;
  const missed = behind.some((id) => !current.includes(replicaOn(scene, id).generations.at(-1) ?? -1));
  const lookAlike = behind.filter((id) => replicaOn(scene, id).generations.at(-1) === current.at(-1));
  const ahead = behind.filter((id) => isAhead(replicaOn(scene, id).generations, current));
  if (lookAlike.length === 0 && ahead.length === 0) return;
  const generation = scene.nextGeneration();
  for (const id of receivers) updateReplica(scene, id, { generations: [...current, generation] });
  const name = serverName(scene, primary);
  if (missed && ahead.length > 0) {
    const text = `${name} writes to a stale replica of ${scene.name}.`;
    const why = `The latest writes from ${ahead.map((id) => serverName(scene, id)).join(' and ')} are missing on this replica.`;
    logEvent(scene, { text, why, mood: 'bad' }, [primary, ...ahead]);
  } else {
    const missing = behind.map((id) => serverName(scene, id)).join(' and ');
    const how = receivers.length > 1 ? `without replicating to ${missing}` : 'without replication';
    const text = `${name} writes to ${scene.name} ${how}.`;
    logEvent(scene, { text, why: 'DRBD tracks the changed blocks for a later resync.', mood: 'neutral' }, [primary]);
  }
}

/** True if the replica that missed the writes is prevented from being promoted. */
function isHeldBack(scene: ResourceContext, primary: ElementId, behind: ElementId): boolean {
  if (primariesOf(scene.resource, scene.context.simulation).includes(behind)) return false;
  const neighbor = scene.replicas.some(
    ({ serverId }) => isConnectedTo(scene, serverId, primary) && isConnectedTo(scene, serverId, behind),
  );
  return (isUp(scene, behind) && neighbor) || hasFencing(scene);
}

/** True if a fence-peer handler can ban the other replicas through one cluster. */
export function hasFencing({ resource, context }: ResourceContext): boolean {
  const { apart, takesNoBans } = placementOf(context.simulation, managedIdOf(resource));
  return resource.fencing !== 'dont-care' && isManaged(resource, context.simulation) && !apart && !takesNoBans;
}

/** When two primaries disconnect, one node's fence-peer handler wins, and the cluster demotes or fences the other node. */
function holdBackRival(scene: ResourceContext): void {
  const [winner, ...rivals] = diskful(scene)
    .map((replica) => replica.serverId)
    .filter((id) => primariesOf(scene.resource, scene.context.simulation).includes(id));
  if (winner === undefined || !hasFencing(scene)) return;
  for (const rival of rivals) {
    if (!isConnectedTo(scene, winner, rival)) outdate(scene, rival);
  }
}

function outdate(scene: ResourceContext, serverId: ElementId): void {
  if (replicaOn(scene, serverId).disk !== 'UpToDate') return;
  updateReplica(scene, serverId, { disk: 'Outdated' });
  const text = `The replica of ${scene.name} on ${serverName(scene, serverId)} is outdated.`;
  logEvent(scene, { text, why: 'It cannot be promoted until it has resynced.', mood: 'neutral' }, [serverId]);
}

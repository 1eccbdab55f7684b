import type { ElementId } from '#core/model/element.ts';
import { pairsOf } from '../model/pairs.ts';
import { splitBrainPolicies } from '../model/splitBrainPolicies.ts';
import { isConnectedTo, knownDiskState } from './connect.ts';
import { pairOf } from './facts.ts';
import { isAhead } from './isAhead.ts';
import { primariesOf } from './primaries.ts';
import { diskful, logEvent, replicaOn, serverName, updateReplica, type ResourceContext } from './resourceContext.ts';

/**
 * Compares the data generations of connected replicas and syncs the older from the newer. Diverged replicas are in split brain and disconnect (DRBD
 * user's guide, generation identifiers).
 */
export function resyncReplicas(scene: ResourceContext): void {
  const servers = diskful(scene).map((replica) => replica.serverId);
  // A pass that changes nothing ends the loop. One pass per replica is enough for data to reach all of them.
  for (let pass = 0; pass < servers.length; pass += 1) {
    const moved = pairsOf(servers).filter(([a, b]) => isConnectedTo(scene, a, b) && resyncPair(scene, a, b));
    if (moved.length === 0) break;
  }
}

/** Resolves a split brain manually. In each pair, the primary (or else the first server) keeps its data and the peer discards its changes. */
export function discardVictims(scene: ResourceContext): void {
  const primaries = primariesOf(scene.resource, scene.context.simulation);
  for (const [a, b] of pairsOf(diskful(scene).map((replica) => replica.serverId))) {
    if (!scene.facts.splitBrain.includes(pairOf(a, b))) continue;
    const [survivor, victim] = primaries.includes(b) && !primaries.includes(a) ? [b, a] : [a, b];
    updateReplica(scene, victim, { generations: [], disk: 'Inconsistent' });
    const text = `${serverName(scene, victim)} discards its changes to ${scene.name}.`;
    const why = `${serverName(scene, survivor)} was selected as the split-brain survivor (discard-my-data).`;
    logEvent(scene, { text, why, mood: 'bad' }, [survivor, victim]);
  }
  scene.facts = { ...scene.facts, splitBrain: [] };
}

function resyncPair(scene: ResourceContext, a: ElementId, b: ElementId): boolean {
  const [ours, theirs] = [replicaOn(scene, a), replicaOn(scene, b)];
  if (ours.disk === 'Diskless' || theirs.disk === 'Diskless') return outdateByDisklessPeer(scene, a, b);
  const [oursLast, theirsLast] = [ours.generations.at(-1), theirs.generations.at(-1)];
  if (oursLast === theirsLast) {
    if (ours.disk === theirs.disk || (ours.disk !== 'UpToDate' && theirs.disk !== 'UpToDate')) return false;
    return copy(scene, ...(ours.disk === 'UpToDate' ? ([a, b] as const) : ([b, a] as const)));
  }
  if (theirsLast === undefined || ours.generations.includes(theirsLast)) return copy(scene, a, b);
  if (oursLast === undefined || theirs.generations.includes(oursLast)) return copy(scene, b, a);
  return discardSecondary(scene, a, b) || part(scene, a, b);
}

function primariesAmong({ resource, context }: ResourceContext, ...pair: readonly ElementId[]): readonly ElementId[] {
  return primariesOf(resource, context.simulation).filter((id) => pair.includes(id));
}

/** Resolves a split brain with one primary if the policy is `discard-secondary` (drbd.conf(5), after-sb-1pri). */
function discardSecondary(scene: ResourceContext, a: ElementId, b: ElementId): boolean {
  const [survivor, other] = primariesAmong(scene, a, b);
  if (survivor === undefined || other !== undefined || replicaOn(scene, survivor).disk !== 'UpToDate') return false;
  if (splitBrainPolicies(scene.resource)[1] !== 'discard-secondary') return false;
  const victim = survivor === a ? b : a;
  const text = `${serverName(scene, victim)} discards its changes to ${scene.name}.`;
  const why = 'Both servers have written independently, and the split-brain policy is discard-secondary.';
  logEvent(scene, { text, why, mood: 'bad' }, [survivor, victim]);
  return copy(scene, survivor, victim);
}

/** The policy that may choose a victim by the amount or the age of the changes, which the simulation does not track. */
function unpredictablePolicy(scene: ResourceContext, a: ElementId, b: ElementId): string | undefined {
  const policies = splitBrainPolicies(scene.resource);
  const [withoutPrimary] = policies;
  if (policies[primariesAmong(scene, a, b).length] === 'disconnect') return undefined;
  return withoutPrimary === 'disconnect' || withoutPrimary === 'discard-zero-changes' ? undefined : withoutPrimary;
}

/** A node that has lost its disk still knows the last generation, so it marks peers with older data as outdated. */
function outdateByDisklessPeer(scene: ResourceContext, ...pair: readonly [ElementId, ElementId]): boolean {
  for (const [id, other] of [pair, [pair[1], pair[0]] as const]) {
    const { disk, generations } = replicaOn(scene, id);
    if (disk !== 'UpToDate' || !isAhead(replicaOn(scene, other).generations, generations)) continue;
    updateReplica(scene, id, { disk: 'Outdated' });
    return true;
  }
  return false;
}

/** Resynchronizes the replica on `target` from `source`, and returns whether it did. An outdated node cannot be a sync source. */
function copy(scene: ResourceContext, source: ElementId, target: ElementId): boolean {
  const { disk, generations } = replicaOn(scene, source);
  if (disk !== 'UpToDate' || knownDiskState(scene, target)) return false;
  updateReplica(scene, target, { disk: 'UpToDate', generations, syncedAt: scene.context.at });
  const text = `${serverName(scene, target)} resyncs ${scene.name} from ${serverName(scene, source)}.`;
  logEvent(scene, { text, why: 'It receives the writes that it missed.', mood: 'good' }, [target, source]);
  return true;
}

function part(scene: ResourceContext, a: ElementId, b: ElementId): boolean {
  const key = pairOf(a, b);
  scene.facts = {
    ...scene.facts,
    splitBrain: [...scene.facts.splitBrain, key],
    connected: scene.facts.connected.filter((pair) => pair !== key),
  };
  const names = `${serverName(scene, a)} and ${serverName(scene, b)}`;
  const text = `Split brain on ${scene.name}: ${names} disconnect.`;
  const policy = unpredictablePolicy(scene, a, b);
  const automatic =
    policy === undefined ? '' : ` The policy ${policy} may do so automatically, which is not simulated.`;
  const why = `Both servers have written independently. One of them must discard its changes.${automatic}`;
  logEvent(scene, { text, why, mood: 'bad' }, [a, b]);
  return true;
}

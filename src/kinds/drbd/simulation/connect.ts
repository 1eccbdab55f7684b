import { startsDisconnected } from '#core/model/defect.ts';
import type { ElementId } from '#core/model/element.ts';
import { isLinked } from '#kinds/common/index.ts';
import { hasFencedTieBreaker } from '../model/fencedTieBreaker.ts';
import { pairsOf } from '../model/pairs.ts';
import { storageUnder } from '../model/storageUnder.ts';
import { usedNetworkIds } from '../model/usedNetworkIds.ts';
import { pairOf, type DiskState } from './facts.ts';
import { isAhead } from './isAhead.ts';
import { isManaged } from './primaries.ts';
import { diskful, logEvent, replicaOn, serverName, updateReplica, type ResourceContext } from './resourceContext.ts';

/** Updates which replicas are connected, and which have lost or regained their disks. */
export function connectReplicas(scene: ResourceContext): void {
  checkDisks(scene);
  const pairs = pairsOf(scene.replicas.map((replica) => replica.serverId));
  const before = scene.facts.connected;
  const connected = pairs.filter(([a, b]) => hears(scene, a, b)).map(([a, b]) => pairOf(a, b));
  scene.facts = { ...scene.facts, connected };
  for (const [a, b] of pairs) {
    const key = pairOf(a, b);
    if (connected.includes(key) || !before.includes(key) || !isUp(scene, a) || !isUp(scene, b)) continue;
    const text = `${serverName(scene, a)} and ${serverName(scene, b)} stop replicating ${scene.name}.`;
    const isToTieBreaker = scene.replicas.some(
      ({ role, serverId }) => role === 'tie-breaker' && [a, b].includes(serverId),
    );
    const pause =
      (!isToTieBreaker || hasFencedTieBreaker(scene.resource)) &&
      scene.resource.fencing === 'resource-and-stonith' &&
      (scene.resource.mode === 'dual-primary' || isManaged(scene.resource, scene.context.simulation))
        ? ' Writes are suspended until the fence-peer handler succeeds.'
        : '';
    logEvent(scene, { text, why: `The replication link is down.${pause}`, mood: 'bad' }, [a, b]);
  }
}

export function isConnectedTo(scene: ResourceContext, a: ElementId, b: ElementId): boolean {
  return scene.facts.connected.includes(pairOf(a, b));
}

export function isUp(scene: ResourceContext, serverId: ElementId): boolean {
  return !scene.context.simulation.failed.has(serverId);
}

function hears(scene: ResourceContext, a: ElementId, b: ElementId): boolean {
  const { resource, context } = scene;
  if (context.simulation.failed.has(resource.id) || scene.facts.splitBrain.includes(pairOf(a, b))) return false;
  if (startsDisconnected(context.simulation.effects, replicaIdOn(scene, a), replicaIdOn(scene, b))) return false;
  return isLinked({ between: [a, b], networkIds: usedNetworkIds(resource) }, context.index, context.simulation);
}

function replicaIdOn({ replicas }: ResourceContext, serverId: ElementId): ElementId {
  return replicas.find((one) => one.serverId === serverId)?.id ?? '';
}

/** The disk state that an imported status shows for the replica on a server, if it is not up to date. No resync changes it. */
export function knownDiskState(scene: ResourceContext, serverId: ElementId): DiskState | undefined {
  const { effects } = scene.context.simulation;
  const id = replicaIdOn(scene, serverId);
  if (effects['starts-inconsistent'].has(id)) return 'Inconsistent';
  return effects['starts-outdated'].has(id) ? 'Outdated' : undefined;
}

const ON_IO_ERROR = {
  detach: 'DRBD detaches a failed disk (on-io-error).',
  pass_on: 'DRBD marks the disk inconsistent and uses the peer instead (on-io-error pass_on).',
  'call-local-io-error': 'DRBD calls the local-io-error handler, which halts the server (on-io-error).',
} as const;

/** Updates each replica's disk state. After a disk failure it has no usable local data, whatever the policy (drbd.conf(5), on-io-error). */
function checkDisks(scene: ResourceContext): void {
  const { offerOf, simulation } = scene.context;
  for (const replica of diskful(scene).filter(({ serverId }) => isUp(scene, serverId))) {
    const { serverId } = replica;
    const works =
      !simulation.failed.has(replica.id) &&
      replica.disks.flatMap((disk) => storageUnder(disk)).every((id) => offerOf(id, serverId).access === 'read-write');
    const { disk } = replicaOn(scene, serverId);
    const name = serverName(scene, serverId);
    if (!works && disk !== 'Diskless') {
      updateReplica(scene, serverId, { disk: 'Diskless' });
      const text = `${name} has lost its backing disk for ${scene.name}.`;
      logEvent(scene, { text, why: ON_IO_ERROR[scene.resource.onIoError ?? 'detach'], mood: 'bad' }, [serverId]);
    }
    const known = knownDiskState(scene, serverId);
    if (works && known) updateReplica(scene, serverId, { disk: known });
    // The kernel refuses to attach data older than what the peers have seen (drbd_nl.c, exposed data generation).
    else if (works && disk === 'Diskless') {
      updateReplica(scene, serverId, { disk: isBehind(scene, serverId) ? 'Outdated' : 'UpToDate' });
    }
  }
}

function isBehind(scene: ResourceContext, serverId: ElementId): boolean {
  const ours = replicaOn(scene, serverId).generations;
  return diskful(scene).some((other) => isAhead(replicaOn(scene, other.serverId).generations, ours));
}

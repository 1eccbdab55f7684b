import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Replica, type Resource, type Volume } from '../model/elements.ts';
import { pairOf, resourceFacts, volumeFacts } from '../simulation/facts.ts';
import { isAhead } from '../simulation/isAhead.ts';
import { primariesOf } from '../simulation/primaries.ts';

/** A replication link from the source replica to a peer. */
export interface Replication {
  /** The id of the DRBD resource, or of the replica for a link to a tiebreaker. */
  readonly elementId: ElementId;
  /** Identifies the line regardless of its direction, so that a failover reverses the line instead of replacing it. */
  readonly key: string;
  readonly source: Replica;
  readonly target: Replica;
  readonly heads: 'forward' | 'both' | 'none';
  readonly isCut: boolean;
}

/** True if two replicas of a resource have lost their connection. */
export function isDisconnected(one: Replica, other: Replica, simulation: SimulationState): boolean {
  return resourceFacts(simulation, one.resourceId)?.connected.includes(pairOf(one.serverId, other.serverId)) === false;
}

/** The connections of one volume. Without a primary, they lead from the newest data, and else as the design intends. */
export function replicationOf(volume: Volume, resource: Resource, { index, simulation }: ViewContext): Replication[] {
  const facts = volumeFacts(simulation, resource.id, volume.id);
  const replicas = index.by(Replica, 'resourceId', resource.id);
  const holders = replicas.filter((replica) => replica.disks.some((disk) => disk.volumeId === volume.id));
  const primaries = primariesOf(resource, simulation);
  const dataOf = ({ serverId }: Replica): readonly number[] => facts?.replicas[serverId]?.generations ?? [];
  const newest = holders.filter((one) => !holders.some((other) => isAhead(dataOf(other), dataOf(one))));
  const source =
    holders.find((replica) => primaries.includes(replica.serverId)) ??
    newest.find((replica) => replica.role === 'primary') ??
    newest[0];
  if (!source) return [];
  const isApart = (target: Replica): boolean => isDisconnected(source, target, simulation);
  const isDetached = ({ serverId }: Replica): boolean => facts?.replicas[serverId]?.disk === 'Diskless';
  return [
    ...holders
      .filter((target) => target !== source)
      .map((target): Replication => ({
        elementId: resource.id,
        key: [volume.id, ...[target.id, source.id].sort()].join('~'),
        source,
        target,
        heads: resource.mode === 'dual-primary' && target.role === 'primary' ? 'both' : 'forward',
        isCut: isApart(target) || isDetached(source) || isDetached(target),
      })),
    ...replicas
      .filter((replica) => replica.role === 'tie-breaker')
      .map((target): Replication => ({
        elementId: target.id,
        key: volume.id,
        source,
        target,
        heads: 'none',
        isCut: isApart(target),
      })),
  ];
}

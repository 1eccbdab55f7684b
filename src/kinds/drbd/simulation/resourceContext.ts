import type { ElementId } from '#core/model/element.ts';
import type { EventDescription, SimulationContext } from '#core/simulation/behavior.ts';
import { Replica, type Resource } from '../model/elements.ts';
import type { ReplicaFacts, ResourceFacts } from './facts.ts';

/** The mutable state and the event log of one resource, for the duration of one simulation call. */
export interface ResourceContext {
  readonly resource: Resource;
  /** What the events call the resource, or the volume that they are about. */
  readonly name: string;
  readonly replicas: readonly Replica[];
  readonly context: SimulationContext;
  facts: ResourceFacts;
  readonly steps: EventDescription[];
  /** Starts a data generation and returns its number. */
  nextGeneration(): number;
}

/** The replicas that are meant to have disks. */
export function diskful(scene: ResourceContext): readonly Replica[] {
  return scene.replicas.filter((replica) => replica.role !== 'tie-breaker');
}

export function replicaOn({ facts }: Pick<ResourceContext, 'facts'>, serverId: ElementId): ReplicaFacts {
  return facts.replicas[serverId] ?? { disk: 'Diskless', generations: [], quorate: false, quorumWith: [] };
}

export function updateReplica(scene: ResourceContext, serverId: ElementId, change: Partial<ReplicaFacts>): void {
  const replicas = { ...scene.facts.replicas, [serverId]: { ...replicaOn(scene, serverId), ...change } };
  scene.facts = { ...scene.facts, replicas };
}

export function serverName(scene: ResourceContext, serverId: ElementId): string {
  return scene.context.index.get(serverId)?.name ?? serverId;
}

/** Adds an entry to the simulation log that refers to the resource and the servers. */
export function logEvent(
  scene: ResourceContext,
  logEntry: Pick<EventDescription, 'text' | 'why' | 'mood'>,
  serverIds: readonly ElementId[],
): void {
  const replicaIds = scene.replicas.filter((replica) => serverIds.includes(replica.serverId)).map(({ id }) => id);
  scene.steps.push({ ...logEntry, elementIds: [scene.resource.id, ...replicaIds, ...serverIds] });
}

/** The replicas of a resource on existing servers, one per server, in the design's element order. */
export function replicasOf(resource: Resource, { index }: Pick<SimulationContext, 'index'>): readonly Replica[] {
  const seen = new Set<ElementId>();
  return index.by(Replica, 'resourceId', resource.id).filter((replica) => {
    if (seen.has(replica.serverId)) return false;
    seen.add(replica.serverId);
    return true;
  });
}

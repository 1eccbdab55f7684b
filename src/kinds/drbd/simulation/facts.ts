import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';

/** State of the local disk of a replica, as `drbdadm status` names it (drbdsetup(8), disk states). */
export type DiskState = 'UpToDate' | 'Outdated' | 'Inconsistent' | 'Diskless';

/** The simulated state of a replica. */
export interface ReplicaFacts {
  readonly disk: DiskState;
  /** Data generations, oldest first. The last generation is the current data (DRBD user's guide, generation identifiers). */
  readonly generations: readonly number[];
  /** Whether the replica has DRBD quorum. Always true if quorum is off. */
  readonly quorate: boolean;
  /** The servers that were in the replica's partition when it last had quorum. */
  readonly quorumWith: readonly ElementId[];
  /** The index of the event in which the replica was last resynchronized. Absent if it never was. */
  readonly syncedAt?: number;
  /** The index of the last event in which the replica had no quorum until its fence-peer handler returned. */
  readonly waitedAt?: number;
}

/** The simulated state of a resource. */
export interface ResourceFacts {
  /** Each replica, in the worst state that one of its volumes has. */
  readonly replicas: Readonly<Record<ElementId, ReplicaFacts>>;
  /** The replicas of each volume, if there are several. */
  readonly volumes?: Readonly<Record<ElementId, ResourceFacts['replicas']>>;
  /** Servers whose replicas are connected, as "a b" with the lower id first. */
  readonly connected: readonly string[];
  /** The pairs of servers in split brain. They stay disconnected until a victim is chosen. */
  readonly splitBrain: readonly string[];
  /** The manually promoted servers, used if there is no cluster manager. Only the design and `promote` events set them. */
  readonly primaries: readonly ElementId[];
}

/** The simulated state of all DRBD resources. Replicas are keyed by server. */
export interface DrbdFacts {
  readonly resources: Readonly<Record<ElementId, ResourceFacts>>;
  /** The number of the most recently started data generation. */
  readonly lastGeneration: number;
  /** The index of the last processed event, or -1 for the start. */
  readonly at: number;
  /** False until the initial start is complete. Until then, the design's primaries are preferred. */
  readonly started: boolean;
  /** The remote copies that have missed writes. */
  readonly behindIds?: readonly ElementId[];
  /** The remote copies to which an operator has switched, as of the end of the last event. */
  readonly takeovers?: Readonly<Record<ElementId, Takeover>>;
}

/** A copy is `idle` if it has not yet been able to serve, and `stopped` if it has failed since. */
export type Takeover = 'idle' | 'serving' | 'stopped';

/** The simulated state of one resource. Undefined before the start. */
export function resourceFacts(simulation: SimulationState, resourceId: ElementId): ResourceFacts | undefined {
  return drbdFacts(simulation)?.resources[resourceId];
}

/** The state of a resource as one of its volumes has it. */
export function factsOfVolume(facts: ResourceFacts, volumeId: ElementId): ResourceFacts {
  return { ...facts, replicas: facts.volumes?.[volumeId] ?? facts.replicas };
}

/** The simulated state of one volume. Undefined before the start. */
export function volumeFacts(
  simulation: SimulationState,
  resourceId: ElementId,
  volumeId: ElementId,
): ResourceFacts | undefined {
  const facts = resourceFacts(simulation, resourceId);
  return facts && factsOfVolume(facts, volumeId);
}

/** The state of each volume of a resource. */
export function factsOfVolumes(facts: ResourceFacts): readonly ResourceFacts[] {
  return facts.volumes ? Object.keys(facts.volumes).map((id) => factsOfVolume(facts, id)) : [facts];
}

/** The DRBD state in a simulation. Undefined before the start. */
export function drbdFacts(simulation: SimulationState): DrbdFacts | undefined {
  return simulation.facts['drbd'] as DrbdFacts | undefined;
}

/** The key of an unordered pair of servers. */
export function pairOf(a: ElementId, b: ElementId): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

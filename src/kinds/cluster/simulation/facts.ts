import type { ElementId } from '#core/model/element.ts';
import type { Placement, SimulationState } from '#core/model/simulationState.ts';

export interface ClusterState {
  /** Members that ran after the last event. */
  readonly running: readonly ElementId[];
  /** Members by the partition that they are in. */
  readonly partitions: readonly (readonly ElementId[])[];
  /** Members whose partition has quorum. */
  readonly quorate: readonly ElementId[];
  /** Members that have started and not yet seen the others (wait_for_all). */
  readonly waiting: readonly ElementId[];
  /** For each partition, its member count before its last membership change. */
  readonly cameFrom: readonly number[];
  /** The expected votes of each running member. last_man_standing can reduce them. */
  readonly expected: Readonly<Record<ElementId, number>>;
  /** Lost members that are known to be off. */
  readonly off: readonly ElementId[];
  /** Members that are fenced from storage and still powered on, with their reserved disks. */
  readonly revoked?: SimulationState['revoked'];
  /** The lost members that could not be fenced. They block any takeover. */
  readonly unclean: readonly ElementId[];
  /** The members on which a resource failed to stop and remains blocked, because fencing is disabled. */
  readonly blocked: readonly ElementId[];
  /** The units that were running before the first of several consecutive server losses. */
  readonly ranBefore: readonly string[];
  /** The placements of the imported primitives that have no design element. */
  readonly unlinked?: ReadonlyMap<string, Placement>;
  /** Set once the number of resources on each node has decided where a resource runs. */
  readonly hasBalanced?: true;
  /** True if the quorum device is lost. */
  readonly lacksVote: boolean;
}

export type ClusterFacts = Readonly<Record<ElementId, ClusterState>>;

/** The state of one cluster in a simulation. Undefined before the start. */
export function clusterState(simulation: SimulationState, clusterId: ElementId): ClusterState | undefined {
  return (simulation.facts['cluster'] as ClusterFacts | undefined)?.[clusterId];
}

import { startsDisconnected } from '#core/model/defect.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { isLinked, isSeparated, wiringOf } from '#kinds/common/index.ts';
import type { Cluster, Member } from '../model/elements.ts';

/** A set of running members that can communicate, sorted by node id. */
export type Partition = readonly [Member, ...Member[]];

/**
 * Splits the running members into partitions connected by a ring, largest first, then by lowest node id. Corosync does not relay, so two separated
 * members never share a partition. A member that reaches both joins the lower node id.
 */
export function findPartitions(
  cluster: Cluster,
  members: readonly Member[],
  index: DesignIndex,
  simulation: SimulationState,
): readonly Partition[] {
  const rest = members.filter((member) => !simulation.failed.has(member.serverId)).sort((a, b) => a.nodeId - b.nodeId);
  const hears = (a: Member, b: Member): boolean =>
    !startsDisconnected(simulation.effects, a.serverId, b.serverId) &&
    isLinked({ between: [a.serverId, b.serverId], networkIds: cluster.ringNetworkIds }, index, simulation);
  const wiring = wiringOf(index, simulation);
  const partitions: Partition[] = [];
  for (let first = rest.shift(); first; first = rest.shift()) {
    const partition: [Member, ...Member[]] = [first];
    for (let at = 0; at < partition.length; at += 1) {
      for (const member of rest.filter((one) => partition.some((known) => hears(known, one)))) {
        if (partition.some((known) => isSeparated(wiring, known.serverId, member.serverId))) continue;
        partition.push(member);
        rest.splice(rest.indexOf(member), 1);
      }
    }
    partitions.push(partition.sort((a, b) => a.nodeId - b.nodeId));
  }
  return partitions.sort((a, b) => b.length - a.length || a[0].nodeId - b[0].nodeId);
}

export function serversOf(partition: readonly Member[]): readonly ElementId[] {
  return partition.map((member) => member.serverId);
}

import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { isConnected, wiringOf } from '#kinds/common/index.ts';
import type { Cluster, Member, QuorumDevice } from '../model/elements.ts';
import { quorumDeviceOf } from '../model/quorumDeviceOf.ts';
import { quorumOptions, type QuorumOptions } from '../model/quorumOptions.ts';
import { countVotes, type Count } from './countVotes.ts';
import type { ClusterState } from './facts.ts';
import { serversOf, type Partition } from './partitions.ts';

/** The current state of a cluster's members, for counting votes. */
export interface QuorumInput {
  readonly cluster: Cluster;
  readonly members: readonly Member[];
  readonly partitions: readonly Partition[];
  readonly before: ClusterState | undefined;
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
}

/** The vote count of each partition, in order, and the state to keep for the next event. */
export interface PartitionVotes extends Pick<ClusterState, 'waiting' | 'cameFrom' | 'expected'> {
  readonly counts: readonly Count[];
}

export function countPartitions(assembly: QuorumInput): PartitionVotes {
  const { cluster, members, partitions, index, before } = assembly;
  const device = quorumDeviceOf(cluster.id, index);
  const winner = device && deviceWinner(device, assembly);
  const options = quorumOptions(cluster, index);
  const isComplete = (partition: Partition): boolean =>
    partition.length === members.length && (!device || !options.waitForAll || partition === winner);
  const waiting = whoWaits(assembly, isComplete);
  const cameFrom = partitions.map((partition) => sizeBefore(partition, before));
  const expected: Record<ElementId, number> = {};
  const counts = partitions.map((partition, at) => {
    const memberVotes = expectedVotes(partition, options, assembly);
    const present = sumVotes(partition);
    const count = countVotes({
      memberVotes,
      present,
      deviceVotes: device ? votesOfDevice(device, members) : 0,
      holdsDevice: partition === winner,
      seenAll: !partition.every((member) => waiting.includes(member.serverId)),
      holdsTieBreaker: holdsTieBreaker(partition, members, options),
      left: (cameFrom[at] ?? 0) - partition.length,
      options,
    });
    // Assume that the last_man_standing window (10 s) expires before the next event.
    const next = options.lastManStanding && count.quorate ? present : memberVotes;
    for (const { serverId } of partition) expected[serverId] = next;
    const isBlocked = partition.some(({ serverId }) => assembly.simulation.effects['starts-blocked'].has(serverId));
    return isBlocked ? { ...count, quorate: false } : count;
  });
  return { counts, waiting, cameFrom, expected };
}

/** The votes of a quorum device: 1 with ffsplit, and the members' votes minus 1 with lms (corosync-qdevice(8)). */
export function votesOfDevice({ algorithm }: QuorumDevice, members: readonly Member[]): number {
  return algorithm === 'lms' ? Math.max(1, sumVotes(members) - 1) : 1;
}

export function sumVotes(members: readonly Member[]): number {
  return members.reduce((sum, member) => sum + member.votes, 0);
}

/**
 * True if the tie-breaker node is in the partition. An odd number of votes cannot split evenly, and Corosync then disables the
 * tie-breaker unless wait_for_all is set.
 */
export function holdsTieBreaker(
  partition: readonly Member[],
  members: readonly Member[],
  { tieBreaker, waitForAll }: QuorumOptions,
): boolean {
  if (tieBreaker === undefined || (sumVotes(members) % 2 === 1 && !waitForAll)) return false;
  const nodeIds = members.map(({ nodeId }) => nodeId);
  const decisive = tieBreaker === 'lowest' ? Math.min(...nodeIds) : Math.max(...nodeIds);
  return partition.some(({ nodeId }) => nodeId === decisive);
}

/** The members that are held by wait_for_all: since starting, they have seen neither an established member nor all members. */
function whoWaits(
  { partitions, before }: QuorumInput,
  isComplete: (partition: Partition) => boolean,
): readonly ElementId[] {
  if (!before) return [];
  const isFresh = (serverId: ElementId): boolean =>
    !before.running.includes(serverId) || before.waiting.includes(serverId);
  return partitions.flatMap((partition) =>
    isComplete(partition) || !serversOf(partition).every(isFresh) ? [] : serversOf(partition),
  );
}

/** The previous size of the partition that most of these members came from. It changes only when the membership changes. */
function sizeBefore(partition: Partition, before: ClusterState | undefined): number {
  if (!before) return partition.length;
  const here = serversOf(partition);
  const same = before.partitions.findIndex((other) => [...other].sort().join() === [...here].sort().join());
  if (same >= 0) return before.cameFrom[same] ?? here.length;
  const parents = before.partitions.filter((other) => other.some((id) => here.includes(id)));
  return Math.max(here.length, ...parents.map((parent) => parent.length));
}

/**
 * The expected member votes of a partition. With last_man_standing, quorate members pass on their reduced count and joining
 * members add to it. A member that has just started expects all votes.
 */
function expectedVotes(partition: Partition, options: QuorumOptions, { members, before }: QuorumInput): number {
  const all = sumVotes(members);
  if (!options.lastManStanding || !before) return all;
  const quorate = partition.filter(({ serverId }) => before.quorate.includes(serverId));
  const known = (quorate.length > 0 ? quorate : partition).map(({ serverId }) => before.expected[serverId] ?? all);
  return Math.max(sumVotes(partition), ...known);
}

/** The device votes for the largest partition that reaches it; the lowest node id breaks a tie (corosync-qdevice(8), ffsplit and lms, tie_breaker). */
function deviceWinner(device: QuorumDevice, { partitions, index, simulation }: QuorumInput): Partition | undefined {
  if (simulation.failed.has(device.id)) return undefined;
  const wiring = wiringOf(index, simulation);
  return partitions.find((partition) =>
    partition.some((member) => isConnected(wiring, member.serverId, device.serverId)),
  );
}

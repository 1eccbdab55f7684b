import type { ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import { formatAllNames } from '#core/rules/formatNames.ts';
import type { EventDescription, SimulationContext } from '#core/simulation/behavior.ts';
import { Cluster } from '../model/elements.ts';
import { isWatchdogOnly } from '../model/falseFencing.ts';
import { fenceDevicesFor } from '../model/fenceAlternatives.ts';
import { quorumDeviceOf } from '../model/quorumDeviceOf.ts';
import { quorumOptions } from '../model/quorumOptions.ts';
import { isDiskless, isSpecified, quorumDeviceSyncTimeout, sbdTimings } from '../model/sbdTimings.ts';
import { clusterState } from './facts.ts';
import { sbdDisks } from './findFence.ts';

/** A server that self-fences. */
export interface Reset {
  readonly serverId: ElementId;
  readonly logEntry: EventDescription;
}

/** The state of a cluster's members. */
interface Status {
  readonly clusterId: ElementId;
  /** The members that are running and are not being fenced. */
  readonly running: readonly ElementId[];
  /** The members whose quorum SBD trusts. Quorum from a single vote under two_node does not count. */
  readonly backed: readonly ElementId[];
  readonly unclean: readonly ElementId[];
}

/** The running servers that reset themselves. The other members cannot know that, so they still have to fence them. */
export function findResets(status: Status, context: SimulationContext): readonly Reset[] {
  return status.running.flatMap((serverId) => {
    const why =
      whyByResource(serverId, context) ??
      whyBySbd(serverId, status, context) ??
      whyByQuorumDevice(serverId, status, context) ??
      whyByTwoNode(serverId, status, context);
    if (why === undefined) return [];
    const text = `${context.index.get(serverId)?.name ?? serverId} self-fences.`;
    return [{ serverId, logEntry: { elementIds: [serverId], text, why, mood: 'bad' } }];
  });
}

function whyByResource(serverId: ElementId, { managed, simulation }: SimulationContext): string | undefined {
  return managed
    .filter(
      (resource) =>
        resource.whyReset !== undefined && placementOf(simulation, resource.id).startedOn.includes(serverId),
    )
    .flatMap((resource) => resource.whyReset?.(serverId, simulation) ?? [])[0];
}

/**
 * Why a server resets while waiting for the quorum device, if it does: after a node is lost, Corosync waits for the device, and diskless SBD does
 * not feed the watchdog meanwhile (ClusterLabs/sbd, pull request 76).
 */
function whyByQuorumDevice(
  serverId: ElementId,
  { clusterId, running }: Status,
  { index, simulation }: SimulationContext,
): string | undefined {
  const quorumDevice = quorumDeviceOf(clusterId, index);
  if (!quorumDevice) return undefined;
  const peers = clusterState(simulation, clusterId)?.partitions.find((partition) => partition.includes(serverId)) ?? [];
  if (peers.every((id) => running.includes(id))) return undefined;
  const device = fenceDevicesFor(clusterId, serverId, index).find(isDiskless);
  if (!device || !isSpecified(device, index, 'watchdogTimeout', 'diskIds')) return undefined;
  const { watchdog } = sbdTimings(device, index);
  const sync = quorumDeviceSyncTimeout(index.find(Cluster, clusterId));
  return sync > watchdog
    ? `Its watchdog expires after ${watchdog} seconds, while Corosync waits up to ${sync} seconds for ${quorumDevice.name} (sync_timeout).`
    : undefined;
}

/** Why diskless SBD resets a node that has lost its only peer: under two_node, SBD requires both nodes (ClusterLabs/sbd, sbd-cluster.c). */
function whyByTwoNode(
  serverId: ElementId,
  { clusterId, backed }: Status,
  { index, simulation }: SimulationContext,
): string | undefined {
  const cluster = index.find(Cluster, clusterId);
  if (backed.includes(serverId) || cluster?.fencing !== 'on' || !quorumOptions(cluster, index).twoNode)
    return undefined;
  const hadPeer = clusterState(simulation, clusterId)?.partitions.some(
    (one) => one.length > 1 && one.includes(serverId),
  );
  return hadPeer && fenceDevicesFor(clusterId, serverId, index).some((device) => isWatchdogOnly(device, index))
    ? 'In a two-node cluster, SBD without a disk feeds the watchdog only while both nodes are present.'
    : undefined;
}

/** Why SBD resets a server, if it does. It survives losing most of its disks only while healthy and quorate (sbd(8), Pacemaker integration). */
function whyBySbd(
  serverId: ElementId,
  { clusterId, backed, unclean }: Status,
  context: SimulationContext,
): string | undefined {
  const isBacked = backed.includes(serverId);
  if (isBacked && !unclean.includes(serverId)) return undefined;
  const loss = fenceDevicesFor(clusterId, serverId, context.index)
    .map((device) => sbdDisks(device, serverId, context))
    .find(({ disks, lost }) => lost.length * 2 > disks.length);
  const trouble = isBacked ? 'the node is due to be fenced' : 'without disk access it requires a majority of the votes';
  return loss && `SBD has lost access to ${formatAllNames(context.index, loss.lost)}, and ${trouble}.`;
}

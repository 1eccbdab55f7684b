import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { EventDescription, SimulationContext } from '#core/simulation/behavior.ts';
import type { ClusterState } from './facts.ts';

/**
 * The nodes that stay out of the cluster after storage fencing, because they have not been restarted. Repairing the
 * network is not enough (fence_scsi(8); pacemaker-controld(7), fence-reaction).
 */
export function stillRevoked(
  before: ClusterState | undefined,
  { simulation }: SimulationContext,
): SimulationState['revoked'] {
  // A recovery restarts the node, and takes it out of `simulation.revoked`.
  return new Map(
    [...(before?.revoked ?? [])].filter(([id]) => !simulation.failed.has(id) && simulation.revoked.has(id)),
  );
}

/** The event for a running node that storage fencing has isolated. */
export function describeRevoked(serverId: ElementId, index: DesignIndex): EventDescription {
  return {
    elementIds: [serverId],
    text: `${formatName(index, serverId)} stays powered on, but cannot write to the shared storage.`,
    why: 'Its processes and virtual IP addresses can remain active. It is unfenced and rejoins only after a reboot.',
    mood: 'bad',
  };
}

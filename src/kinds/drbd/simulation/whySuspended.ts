import type { ElementId } from '../../../core/model/element.ts';
import type { SimulationState } from '../../../core/model/simulationState.ts';
import type { Resource } from '../model/elements.ts';
import { pairOf, resourceFacts } from './facts.ts';
import { primariesOf } from './primaries.ts';

/**
 * Why a primary can no longer be stopped; undefined if it can. With resource-and-stonith, two primaries that lose their
 * connection both suspend I/O and call the fence-peer handler (drbd.conf(5), fencing). Only the first to place its
 * constraint resumes. The simulation marks the other one as outdated.
 */
export function whySuspended(resource: Resource, serverId: ElementId, simulation: SimulationState): string | undefined {
  if (resource.mode !== 'dual-primary' || resource.fencing !== 'resource-and-stonith') return undefined;
  const facts = resourceFacts(simulation, resource.id);
  const primaries = primariesOf(resource, simulation);
  if (!primaries.includes(serverId) || facts?.replicas[serverId]?.disk !== 'Outdated') return undefined;
  const isCutOff = primaries.some(
    (peerId) => peerId !== serverId && !facts.connected.includes(pairOf(serverId, peerId)),
  );
  return isCutOff
    ? 'Both primaries suspend I/O and run the fence-peer handler, and either one can lose that race. I/O on the loser stays suspended, so its unmount times out.'
    : undefined;
}

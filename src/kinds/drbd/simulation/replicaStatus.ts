import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { formatAllNames } from '#core/rules/formatNames.ts';
import type { Replica } from '../model/elements.ts';
import { pairOf, type DiskState, type ResourceFacts } from './facts.ts';
import { replicaOn } from './resourceContext.ts';

export interface ResourceStatus {
  readonly facts: ResourceFacts;
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
}

/** The singular and plural wording of a replica's state. */
export type ReplicaActivity = readonly [one: string, several: string];

const DOWN: ReplicaActivity = ['is down', 'are down'];
const VOTES: ReplicaActivity = ['is a diskless tiebreaker', 'are diskless tiebreakers'];

/** The wording for a secondary's disk states. A secondary refuses even reads (DRBD user's guide, resource roles). */
const HOLDS: Readonly<Record<DiskState, ReplicaActivity>> = {
  UpToDate: ['is secondary and cannot read its replica', 'are secondary and cannot read their replicas'],
  Outdated: ['has an outdated replica', 'have outdated replicas'],
  Inconsistent: ['has an inconsistent replica', 'have inconsistent replicas'],
  Diskless: ['has lost its disk', 'have lost their disks'],
};

/** Describes the data of a server that is not primary. */
export function activityOf({ serverId, role }: Replica, now: ResourceStatus): ReplicaActivity {
  if (now.simulation.failed.has(serverId)) return DOWN;
  if (role === 'tie-breaker') return VOTES;
  const { disk } = replicaOn(now, serverId);
  const missed = missedBy(serverId, now);
  if (disk !== 'UpToDate' || missed === '') return HOLDS[disk];
  const writes = `writes present on ${missed}`;
  return [`has a replica that is missing ${writes}`, `have replicas that are missing ${writes}`];
}

/** The problems with a primary's data. Empty if the data is local and up to date. */
export function replicaProblemsOf(serverId: ElementId, now: ResourceStatus): readonly string[] {
  const { disk, quorate } = replicaOn(now, serverId);
  const quorum = quorate ? [] : ['has no DRBD quorum and cannot write'];
  if (disk === 'UpToDate') {
    const missed = missedBy(serverId, now);
    return missed === '' ? quorum : [...quorum, `is missing writes present on ${missed}`];
  }
  const own = disk === 'Diskless' ? 'has lost its disk' : `has ${disk.toLowerCase()} data`;
  const sources = Object.keys(now.facts.replicas).filter(
    (id) => now.facts.connected.includes(pairOf(id, serverId)) && replicaOn(now, id).disk === 'UpToDate',
  );
  const others =
    sources.length > 0 ? `uses the data on ${formatAllNames(now.index, sources)}` : 'has no access to up-to-date data';
  return [...quorum, own, others];
}

/**
 * Names the servers, up or down, that have writes this server lacks. The original writer is unknown, because a secondary has the same generations
 * as its primary.
 */
function missedBy(serverId: ElementId, now: ResourceStatus): string {
  const ours = replicaOn(now, serverId).generations;
  const ahead = Object.keys(now.facts.replicas).filter((id) =>
    replicaOn(now, id).generations.some((generation) => !ours.includes(generation)),
  );
  return formatAllNames(now.index, ahead);
}

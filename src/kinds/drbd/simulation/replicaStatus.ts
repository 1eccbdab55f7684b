import type { DesignIndex } from '../../../core/model/designIndex.ts';
import type { ElementId } from '../../../core/model/element.ts';
import type { SimulationState } from '../../../core/model/simulationState.ts';
import { formatEach } from '../../../core/rules/formatNames.ts';
import type { Replica } from '../model/elements.ts';
import { pairOf, type DiskState, type ResourceFacts } from './facts.ts';
import { replicaOn } from './resourceContext.ts';

/** One resource as it stands in a world. */
export interface ResourceStatus {
  readonly facts: ResourceFacts;
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
}

/** What one server does, and what several do. */
export type ReplicaActivity = readonly [one: string, several: string];

const DOWN: ReplicaActivity = ['is down', 'are down'];
const VOTES: ReplicaActivity = ['votes and holds no data', 'vote and hold no data'];

/** What a secondary has of the data; it refuses even reading (DRBD user's guide, resource roles). */
const HOLDS: Readonly<Record<DiskState, ReplicaActivity>> = {
  UpToDate: ['holds a replica and cannot read it', 'hold replicas and cannot read them'],
  Outdated: ['holds an outdated replica', 'hold outdated replicas'],
  Inconsistent: ['holds an unfinished replica', 'hold unfinished replicas'],
  Diskless: ['has lost its disk', 'have lost their disks'],
};

/** What a server that is not primary has of the data. */
export function activityOf({ serverId, role }: Replica, now: ResourceStatus): ReplicaActivity {
  if (now.simulation.failed.has(serverId)) return DOWN;
  if (role === 'tie-breaker') return VOTES;
  const { disk } = replicaOn(now, serverId);
  const missed = missedBy(serverId, now);
  if (disk !== 'UpToDate' || missed === '') return HOLDS[disk];
  const writes = `writes that reached ${missed}`;
  return [`holds a replica and misses ${writes}`, `hold replicas and miss ${writes}`];
}

/** What is wrong with the data that a primary works on; nothing while it is its own and complete. */
export function replicaProblemsOf(serverId: ElementId, now: ResourceStatus): readonly string[] {
  const { disk, quorate } = replicaOn(now, serverId);
  const quorum = quorate ? [] : ['has no DRBD quorum and cannot write'];
  if (disk === 'UpToDate') {
    const missed = missedBy(serverId, now);
    return missed === '' ? quorum : [...quorum, `misses writes that reached ${missed}`];
  }
  const own = disk === 'Diskless' ? 'has lost its disk' : 'has outdated data';
  const sources = Object.keys(now.facts.replicas).filter(
    (id) => now.facts.connected.includes(pairOf(id, serverId)) && replicaOn(now, id).disk === 'UpToDate',
  );
  const others = sources.length > 0 ? `works on ${formatEach(now.index, sources)}'s data` : 'reaches no good data';
  return [...quorum, own, others];
}

/**
 * The servers that have had writes which this one has not got, be they up or down, with or without their disks. Who wrote
 * is not remembered: a secondary has the same generations as its primary.
 */
function missedBy(serverId: ElementId, now: ResourceStatus): string {
  const ours = replicaOn(now, serverId).generations;
  const ahead = Object.keys(now.facts.replicas).filter((id) =>
    replicaOn(now, id).generations.some((generation) => !ours.includes(generation)),
  );
  return formatEach(now.index, ahead);
}

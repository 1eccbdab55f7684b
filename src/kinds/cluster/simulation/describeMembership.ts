import type { ElementId } from '#core/model/element.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { EventDescription, SimulationContext } from '#core/simulation/behavior.ts';
import { isLinked } from '#kinds/common/index.ts';
import type { Cluster } from '../model/elements.ts';
import type { Count } from './countVotes.ts';
import type { ClusterState } from './facts.ts';
import { serversOf, type Partition } from './partitions.ts';

/** The membership before and after an event. */
export interface MembershipChange {
  readonly cluster: Cluster;
  readonly before: ClusterState | undefined;
  readonly state: ClusterState;
  readonly counts: readonly Count[];
  readonly partitions: readonly Partition[];
  /** How the loss of a member is detected, if that needs explaining. */
  readonly whyLost?: string;
}

/** Logs which members left or returned, and which have quorum now. Logs nothing if nothing changed. */
export function describeMembership(
  change: MembershipChange,
  { index, simulation }: SimulationContext,
): readonly EventDescription[] {
  const { before, state } = change;
  if (!before || samePartitions(before, state)) return [];
  const nameOf = (id: ElementId): string => index.get(id)?.name ?? id;
  const names = (ids: readonly ElementId[]): string => joinNames(ids.map(nameOf));
  const lost = before.running.filter((id) => !state.running.includes(id) && !before.off.includes(id));
  const back = state.running.filter((id) => !before.running.includes(id));
  const events: EventDescription[] = lost.map((id) => ({
    elementIds: [id],
    text: `${nameOf(id)} stops responding.`,
    why: change.whyLost ?? '',
    mood: 'bad',
  }));
  if (state.partitions.length > 1 && state.partitions.length > before.partitions.length) {
    const text = `The cluster splits into partitions: ${state.partitions.map(names).join(' / ')}.`;
    const [first = [], ...others] = state.partitions;
    const networkIds = change.cluster.ringNetworkIds;
    const bridges = first.filter((a) =>
      others.flat().some((b) => isLinked({ between: [a, b], networkIds }, index, simulation)),
    );
    const why =
      bridges.length === 0
        ? 'The partitions cannot communicate over any Corosync link.'
        : `Both sides reach ${names(bridges)}, but Corosync does not relay. Either side can end up in the larger partition.`;
    events.push({ elementIds: [change.cluster.id, ...state.running], text, why, mood: 'bad' });
  }
  for (const id of back) {
    events.push({ elementIds: [id], text: `${nameOf(id)} rejoins the cluster.`, why: '', mood: 'good' });
  }
  return [...events, ...describeQuorum(change, before, names)];
}

function describeQuorum(
  { state, counts, partitions, cluster }: MembershipChange,
  before: ClusterState,
  names: (ids: readonly ElementId[]) => string,
): readonly EventDescription[] {
  return partitions.flatMap((partition, at): EventDescription[] => {
    const here = serversOf(partition);
    const count = counts[at];
    const known = before.partitions.some((other) => other.join() === here.join());
    const same = here.every((id) => before.quorate.includes(id) === state.quorate.includes(id));
    const whole = partitions.length === 1 && state.off.length === 0 && state.unclean.length === 0;
    if (!count || (known && same) || (whole && count.quorate && before.quorate.length > 0)) return [];
    const plural = here.length > 1 ? 'have' : 'has';
    if (count.quorate) {
      return [{ elementIds: here, text: `${names(here)} ${plural} quorum.`, why: count.why, mood: 'good' }];
    }
    const policy =
      cluster.noQuorumPolicy === 'ignore' ? ' Resources continue to run because no-quorum-policy is "ignore".' : '';
    return [
      { elementIds: here, text: `${names(here)} ${plural} no quorum.`, why: `${count.why}${policy}`, mood: 'bad' },
    ];
  });
}

function samePartitions(a: ClusterState, b: ClusterState): boolean {
  const text = (state: ClusterState): string => JSON.stringify([state.partitions, state.quorate]);
  return text(a) === text(b);
}

import type { DesignIndex } from '../../../core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '../../../core/model/element.ts';
import { FailureDomain, placesAround, Site, type Server } from '../../common/index.ts';

/** How the frame of a cluster and the frames of sites, rooms and racks stand in each other. */
export interface ClusterFrame {
  /** The smallest place that holds all members; undefined where none does. */
  readonly around: Site | undefined;
  /** What stands in the frame of the cluster: members, and places with nothing but members in them. */
  readonly holds: readonly ElementId[];
}

/**
 * Frames may hold each other but not overlap, so a member stays outside the frame of its cluster where its place is
 * shared with others and does not hold the whole cluster.
 */
export function frameCluster(members: readonly Server[], index: DesignIndex): ClusterFrame {
  const chains = members.map((member) => placesAround(member, index));
  const around = chains[0]?.find((place) => chains.every((chain) => chain.includes(place)));
  const own = new Set<ElementBase>(members);
  const holds = members.flatMap((member, at) => {
    const chain = chains[at] ?? [];
    const outermost = chain[(around ? chain.indexOf(around) : chain.length) - 1];
    if (!outermost) return [member.id];
    return hasOnly(outermost, own, index) ? [outermost.id] : [];
  });
  return { around, holds: [...new Set(holds)] };
}

/** True if nobody else stands in the place or in one of its rooms and racks. */
function hasOnly(place: Site, own: ReadonlySet<ElementBase>, index: DesignIndex, outer: readonly Site[] = []): boolean {
  const around = [...outer, place];
  return index.referrers(place.id).every(({ path, element }) => {
    if (path[0] !== 'siteId' || own.has(element) || isA(FailureDomain, element)) return true;
    // Places that stand in each other are refused by a rule; here they must only not hang the program.
    return isA(Site, element) && (around.includes(element) || hasOnly(element, own, index, around));
  });
}

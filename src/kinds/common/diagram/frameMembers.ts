import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { FailureDomain, Site, type Server } from '../model/elements/index.ts';
import { locationsOf } from '../model/servers/failureDomains.ts';

/** How the frame of a cluster or pool nests with the frames of sites, rooms and racks in the docs style. */
interface ClusterFrame {
  /** The smallest location that contains all members, if any. */
  readonly around: Site | undefined;
  /** The contents of the cluster's frame: members, and locations that contain only members. */
  readonly holds: readonly ElementId[];
  /** Some members stay outside the frame. */
  readonly isSplit: boolean;
}

/**
 * Frames can nest but not overlap. A member therefore stays outside its cluster's frame if its location also holds other
 * machines, but not the whole cluster.
 */
export function frameMembers(members: readonly Server[], index: DesignIndex): ClusterFrame {
  const chains = members.map((member) => locationsOf(member, index));
  const around = chains[0]?.find((place) => chains.every((chain) => chain.includes(place)));
  const own = new Set<ElementBase>(members);
  const holds = members.flatMap((member, at) => {
    const chain = chains[at] ?? [];
    const outermost = chain[(around ? chain.indexOf(around) : chain.length) - 1];
    if (!outermost) return [member.id];
    return hasOnly(outermost, own, index) ? [outermost.id] : [];
  });
  return { around, holds: [...new Set(holds)], isSplit: holds.length < members.length };
}

/** True if the location, including its rooms and racks, contains only the elements in `own`. */
function hasOnly(place: Site, own: ReadonlySet<ElementBase>, index: DesignIndex, outer: readonly Site[] = []): boolean {
  const around = [...outer, place];
  return index.referrers(place.id).every(({ path, element }) => {
    if (path[0] !== 'siteId' || own.has(element) || isA(FailureDomain, element)) return true;
    // A rule reports locations that contain each other. This code only has to terminate.
    return isA(Site, element) && (around.includes(element) || hasOnly(element, own, index, around));
  });
}

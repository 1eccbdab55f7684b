import type { ElementId } from '#core/model/element.ts';
import type { CardPart, FramePart } from '../model/cardParts.ts';

type Enclosed = Pick<CardPart, 'elementId' | 'frameId' | 'siteId'>;

/** The members of a larger tier do not fit in one row. */
const MOST_SIDE_BY_SIDE = 5;

/** True for a tier that encloses its members like a plain frame, so that they can wrap. */
export function isLargeTier({ role, memberIds }: FramePart): boolean {
  return role === 'tier' && memberIds.length > MOST_SIDE_BY_SIDE;
}

/**
 * Creates the function that lists the shown locations and plain frames around a card, outermost first. A member of a cluster, pool or tier is in
 * the plain frame of that container. Locations that do not surround the plain frame go inside it.
 */
export function createEnclosureFinder(
  frames: readonly FramePart[],
  isShown: (frame: FramePart) => boolean,
): (card: Enclosed) => ElementId[] {
  const byId = new Map(frames.map((frame) => [frame.elementId, frame]));
  const owners = new Map(frames.flatMap((frame) => frame.memberIds.map((id) => [id, frame] as const)).reverse());
  const outward = (start: ElementId | undefined): FramePart[] => {
    const chain: FramePart[] = [];
    // A rule reports locations that contain each other. This loop only has to terminate.
    for (let at = byId.get(start ?? ''); at && !chain.includes(at); at = byId.get(at.frameId ?? at.siteId ?? '')) {
      chain.unshift(at);
    }
    return chain;
  };
  return ({ elementId, frameId, siteId }) => {
    const owner = owners.get(elementId);
    const all = [
      ...outward(owner?.frameId ?? frameId),
      ...outward(siteId),
      ...(owner && isLargeTier(owner) ? [owner] : []),
    ];
    return [...new Set(all)].filter(isShown).map((frame) => frame.elementId);
  };
}

/** A frame needs cards inside it, so an innermost location or plain frame without cards is drawn as a card. */
export function emptyEnclosures(shown: readonly FramePart[], occupied: ReadonlySet<ElementId>): CardPart[] {
  const enclosures = shown.filter(({ role }) => role === 'site' || role === 'plain');
  const parents = new Set(enclosures.map(({ frameId, siteId }) => frameId ?? siteId));
  return enclosures
    .filter(({ elementId }) => !occupied.has(elementId) && !parents.has(elementId))
    .map(({ elementId, role, name, title, siteId, frameId, tint }) => ({
      part: 'card',
      elementId,
      isGroup: true,
      ...(role === 'site'
        ? { role: 'other', icon: 'address', subtitles: ['no servers'] }
        : { role: 'empty frame', icon: 'none', subtitles: [] }),
      tint,
      name,
      title,
      order: 0,
      siteId,
      ...(frameId !== undefined && { frameId }),
    }));
}

import type { ElementId } from '#core/model/element.ts';
import { linkIdOf } from './cardDiagram.ts';
import type { DiagramProxy, DrawnArrow } from './diagram.ts';
import type { DiagramArrow } from './docsParts.ts';
import type { Nesting } from './nestParts.ts';

/**
 * Resolves arrow ends to drawn parts, using stand-ins for hidden parts. Merges duplicates, and drops arrows that lack an end, loop, or point to an
 * enclosing group. A plain arrow is never merged, and may loop or join a frame to its content.
 */
export function placeArrows(
  arrows: readonly DiagramArrow[],
  standIns: readonly DiagramProxy[],
  nesting: Nesting,
): DrawnArrow[] {
  const follow = createFollower(standIns, nesting);
  const parents = new Map([...nesting.groups, ...nesting.boxes].map((part) => [part.elementId, part.parentId]));
  const drawn = new Map<string, DrawnArrow>();
  for (const arrow of arrows) {
    const [from, to] = [arrow.from, arrow.to].map((end, at) =>
      arrow.fallbacks
        ? [end, ...(arrow.fallbacks[at] ?? [])].find((one) => parents.has(one))
        : follow(end, arrow.serverId, at === 0 && arrow.meaning === 'use'),
    );
    if (from === undefined || to === undefined) continue;
    const isPlain = arrow.meaning === 'plain';
    const isNested = surrounds(parents, from, to) || surrounds(parents, to, from);
    if (isNested && !isPlain) continue;
    const sight = isPlain
      ? `${arrow.elementId} ${arrow.key}`
      : [from, to, arrow.heads, arrow.meaning, arrow.label, arrow.set?.id].join('\n');
    const alike = drawn.get(sight);
    if (alike) {
      drawn.set(sight, {
        ...alike,
        alsoIds: [...(alike.alsoIds ?? []), arrow.elementId],
        mergedIds: [...(alike.mergedIds ?? []), linkIdOf(arrow)],
        // Every dependency is needed, while one of several paths is enough.
        isCut: [alike, arrow][arrow.meaning === 'dependency' ? 'some' : 'every'](({ isCut }) => isCut === true),
      });
      continue;
    }
    const { fallbacks: _fallbacks, ...rest } = arrow;
    drawn.set(sight, { ...rest, id: linkIdOf(arrow), from, to });
  }
  return [...drawn.values()];
}

/** On a server, an end is the element's box there. A user of storage has no stand-in, and no line from a server on which it has no box. */
function createFollower(
  standIns: readonly DiagramProxy[],
  nesting: Nesting,
): (id: ElementId, serverId: ElementId | undefined, isUser: boolean) => ElementId | undefined {
  const drawn = new Map([...nesting.groups, ...nesting.boxes].map((part) => [part.elementId, part.parentId]));
  const known = new Map(standIns.map((standIn) => [`${standIn.elementId} ${standIn.serverId ?? ''}`, standIn]));
  return (start, serverId, isUser) => {
    const met = new Set<ElementId>();
    for (let id = start; !met.has(id);) {
      if (drawn.has(`${id}~${serverId}`)) return `${id}~${serverId}`;
      if (isUser) return drawn.has(id) && [drawn.get(id), id, undefined].includes(serverId) ? id : undefined;
      if (drawn.has(id)) return id;
      met.add(id);
      const standIn = known.get(`${id} ${serverId ?? ''}`) ?? known.get(`${id} `);
      if (!standIn) return undefined;
      id = standIn.drawnAs;
    }
    return undefined;
  };
}

function surrounds(
  parents: ReadonlyMap<ElementId, ElementId | undefined>,
  outer: ElementId,
  inner: ElementId,
): boolean {
  for (let at: ElementId | undefined = inner; at !== undefined; at = parents.get(at)) {
    if (at === outer) return true;
  }
  return false;
}

import type { ElementId } from '#core/model/element.ts';
import { linkIdOf } from './cardDiagram.ts';
import type { DiagramProxy, DrawnArrow } from './diagram.ts';
import type { DiagramArrow } from './docsParts.ts';
import type { Nesting } from './nestParts.ts';

interface End {
  readonly id: ElementId;
  readonly borderOf?: ElementId;
}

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
  const positions = new Map(nesting.boxes.map((box, at) => [box.elementId, at]));
  const drawn = new Map<string, DrawnArrow>();
  for (const arrow of replicationFirst(arrows)) {
    const [from, to] = [arrow.from, arrow.to].map((end, at): End | undefined => {
      if (!arrow.fallbacks) return follow(end, arrow.serverId);
      const id = [end, ...(arrow.fallbacks[at] ?? [])].find((one) => parents.has(one));
      return id === undefined ? undefined : { id };
    });
    if (!from || !to) continue;
    const isPlain = arrow.meaning === 'plain';
    const isNested = surrounds(parents, from.id, to.id) || surrounds(parents, to.id, from.id);
    if (isNested && !isPlain) continue;
    const sight = isPlain
      ? `${arrow.elementId} ${arrow.key}`
      : [from.id, to.id, arrow.heads, arrow.meaning, arrow.label ?? ''].join('\n');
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
    const border = to.borderOf ?? arrow.toBorderOf;
    const drawnBorder = border !== undefined && parents.has(border) ? border : undefined;
    const { toBorderOf: _wanted, fallbacks: _fallbacks, ...rest } = arrow;
    const id = linkIdOf(arrow);
    const backward = (positions.get(from.id) ?? -1) > (positions.get(to.id) ?? -1);
    const placed = { ...rest, id, backward, from: from.id, to: to.id, ...(border !== undefined && { toWhole: true }) };
    drawn.set(sight, drawnBorder === undefined ? placed : { ...placed, toBorderOf: drawnBorder });
  }
  return [...drawn.values()];
}

/** Replication determines the left-to-right order of servers, so it is laid out first. */
function replicationFirst(arrows: readonly DiagramArrow[]): DiagramArrow[] {
  const isReplication = (arrow: DiagramArrow): boolean => arrow.meaning === 'replication';
  return [...arrows.filter(isReplication), ...arrows.filter((arrow) => !isReplication(arrow))];
}

function createFollower(
  standIns: readonly DiagramProxy[],
  nesting: Nesting,
): (id: ElementId, serverId: ElementId | undefined) => End | undefined {
  const drawn = new Set([...nesting.groups, ...nesting.boxes].map((part) => part.elementId));
  const known = new Map(standIns.map((standIn) => [`${standIn.elementId} ${standIn.serverId ?? ''}`, standIn]));
  return (start, serverId) => {
    const met = new Set<ElementId>();
    let borderOf: ElementId | undefined;
    for (let id = start; !met.has(id);) {
      if (drawn.has(id)) return borderOf === undefined ? { id } : { id, borderOf };
      met.add(id);
      const standIn = known.get(`${id} ${serverId ?? ''}`) ?? known.get(`${id} `);
      if (!standIn) return undefined;
      borderOf ??= standIn.borderOf;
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

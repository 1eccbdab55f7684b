import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DotAttributes } from '#formats/dot/dotAst.ts';
import type { Diagram } from '../model/diagram.ts';
import { lookOf } from '../model/lookOf.ts';
import type { PictureLine } from '../picture/picture.ts';
import type { DotNames } from './dotNames.ts';
import { neighbors, tie, type Outline, type PlannedEdge, type PlannedNode } from './outline.ts';
import { planHubs, type Hubs } from './planHubs.ts';

/** What steers Graphviz's layout of a picture. */
export interface DotPlan {
  readonly direction: Diagram['direction'];
  readonly hubs: Hubs;
  readonly lines: readonly PlannedEdge[];
  readonly helpers: readonly PlannedEdge[];
  /** The nodes that share a rank. */
  readonly ranks: readonly (readonly PlannedNode[])[];
  /** The frames whose titles are at the bottom. */
  readonly lowTitles: ReadonlySet<string>;
}

/** The width of a page, in boxes. */
const MOST_IN_ONE_ROW = 6;
/** It outweighs the edges of a hub, which count a hundred times. */
const STRAIGHT = ['weight', '1000'] as const;
const UNRANKED = ['constraint', 'false'] as const;

/**
 * Plans a graph that Graphviz draws with the ranks of the outline. Every edge gets its exact length as `minlen`, and invisible edges connect what no
 * line does, which leaves Graphviz only one ranking. `lengthOf` gives the `minlen` of a level line.
 */
export function planDot(
  outline: Outline,
  { direction: stated, look, status }: Diagram,
  names: DotNames,
  lengthOf: (line: PictureLine) => number,
): DotPlan {
  // DRBD partners are left and right of each other in either direction, and each is read from top to bottom.
  const direction = outline.groups.some(({ elementId }) => status.get(elementId)?.role) ? 'TB' : stated;
  const rows = direction === 'TB' ? wrapParts(outline) : [];
  const hubs = planHubs(outline, names, rows.length > 1);
  const lines = planLines(outline, hubs, lengthOf);
  const helpers = [...planColumns(outline, lines), ...hubs.edges];
  const pins = planPins(outline, [...helpers, ...lines]);
  // Graphviz 2.43 can fail on an edge within a rank that leaves its frame.
  const isFlat = ({ tail, head }: PlannedEdge): boolean => tail.rank === head.rank;
  const level = createDisjointSets();
  for (const { tail, head } of [...lines.filter(({ line }) => line?.isLevel), ...pins.filter(isFlat)])
    level.join(tail.id, head.id);
  const ranks = [...groupBy([...hubs.nodes, ...outline.nodes], ({ id }) => level.find(id)).values()].filter(
    ({ length }) => length > 1,
  );
  return {
    direction,
    hubs,
    lines,
    ranks,
    helpers: [...helpers, ...pins.filter((pin) => !isFlat(pin)), ...planRows(rows, hubs)],
    lowTitles: direction === 'TB' ? findLowTitles(outline, lookOf(look).isRefined) : new Set(),
  };
}

function planLines(outline: Outline, { tops }: Hubs, lengthOf: (line: PictureLine) => number): PlannedEdge[] {
  const { nodes, lines, spanOf, rowsOf, pathOf, borderOf, machineOf } = outline;
  const places = new Map(nodes.map((node, at) => [node, at]));
  const placeOf = (node: PlannedNode | undefined): number => (node && places.get(node)) ?? 0;
  const ends = lines.map(({ from, to, isLevel }) =>
    [from, to].map((id, at) => {
      const other = at === 0 ? to : from;
      const border = pathOf(other).includes(id) ? borderOf(id) : undefined;
      const isLower = spanOf(id)[0] > spanOf(other)[0];
      // A line to a frame's first boxes would have to go around its hub.
      const top = tops.get(id);
      const hub = top && top.rank > spanOf(other)[1] && top.rank < spanOf(id)[0] ? top : undefined;
      const own = border ?? hub;
      const row = own ? [own] : rowsOf(id).at(isLower || isLevel ? 0 : -1);
      return { row, place: placeOf(rowsOf(other)[0]?.[0]) };
    }),
  );
  // The hidden ends of the lines to a frame are spread over its nearest rank, in the order of their other ends.
  const anchors = new Map<object, PlannedNode | undefined>();
  for (const [row = [], own] of groupBy(ends.flat(), (end) => end.row)) {
    for (const [at, end] of own.toSorted((a, b) => a.place - b.place).entries()) {
      anchors.set(end, row[Math.ceil(((at + 0.5) * row.length) / own.length) - 1]);
    }
  }
  return lines.flatMap((line, at): PlannedEdge[] => {
    const [start, end] = (ends[at] ?? []).map((one) => anchors.get(one));
    if (!start || !end) return [];
    if (line.isLevel) {
      const isTurned = placeOf(start) > placeOf(end);
      const [tail, head] = isTurned ? [end, start] : [start, end];
      return [{ tail, head, line, isTurned, attributes: [['minlen', String(lengthOf(line))]] }];
    }
    if (start.rank === end.rank) return [{ tail: start, head: end, line, attributes: [UNRANKED], isArc: true }];
    // A line within a machine keeps its column straight.
    const isInner = machineOf(line.from) !== undefined && machineOf(line.from) === machineOf(line.to);
    const pull: DotAttributes = isInner ? [STRAIGHT] : [];
    return [{ ...tie(start, end, ...pull), line, isTurned: start.rank > end.rank }];
  });
}

/** Invisible edges that keep the rows of a machine in columns, and its boxes, tier members and boxes that count up ("Switch A", "Switch B") in order. */
function planColumns(outline: Outline, visible: readonly PlannedEdge[]): PlannedEdge[] {
  const { nodes, parts, peers, groupOf, rowsOf } = outline;
  const pairs = new Set(visible.flatMap(({ tail, head }) => [`${tail.id}\n${head.id}`, `${head.id}\n${tail.id}`]));
  const isLinked = (one: PlannedNode, other: PlannedNode): boolean => pairs.has(`${one.id}\n${other.id}`);
  const columns = [...peers.keys()]
    .flatMap((id) => neighbors(rowsOf(id)))
    .filter(([uppers, lowers]) => !uppers.some((upper) => lowers.some((lower) => isLinked(upper, lower))))
    .flatMap(([uppers, lowers]) => {
      const [few, many] = uppers.length < lowers.length ? [uppers, lowers] : [lowers, uppers];
      return many.map((node, at) => tie(few[Math.floor((at * few.length) / many.length)] ?? node, node, STRAIGHT));
    });
  const series = groupBy(nodes, ({ id, parentId, rank, box }) => {
    const isOrdered = peers.has(parentId) || box?.shape === 'volume' || groupOf(parentId)?.shape === 'tier';
    const stem = isOrdered ? '' : box?.label.replace(/(\d+|\b[A-Z])$/, '');
    return box && !box.beside ? [parentId ?? parts.find(id), rank, box.shape, stem].join('\n') : id;
  });
  const rows = [...series.values()].flatMap((own) => neighbors(own)).filter((pair) => !isLinked(...pair));
  return [...columns, ...rows.map((pair) => tie(...pair))];
}

/** Invisible edges that connect what is still loose: within each frame, between peers, and along the lines that Graphviz does not rank. */
function planPins({ groups, peers, rowsOf }: Outline, edges: readonly PlannedEdge[]): PlannedEdge[] {
  const tied = createDisjointSets();
  for (const { tail, head, attributes } of edges) if (!attributes.includes(UNRANKED)) tied.join(tail.id, head.id);
  const candidates = [
    ...groups.toReversed().flatMap(({ elementId }) => neighbors(rowsOf(elementId).flat())),
    ...[...new Set(peers.values())].flatMap((own) => neighbors(own.flatMap((id) => rowsOf(id)[0]?.[0] ?? []))),
    ...edges.map(({ tail, head }) => [tail, head] as const),
  ];
  return candidates.flatMap(([one, other]) => {
    if (tied.find(one.id) === tied.find(other.id)) return [];
    tied.join(one.id, other.id);
    return tie(one, other);
  });
}

/** The nodes of each unconnected part that has a frame, from top to bottom, in rows of parts. */
function wrapParts({ nodes, lines, parts, pathOf }: Outline): (readonly PlannedNode[])[][] {
  const partOf = (id: string): string => parts.find(pathOf(id).at(-1) ?? id);
  const labeled = new Set(lines.flatMap(({ isLevel, label, from }) => (isLevel && label ? partOf(from) : [])));
  const all = [...groupBy(nodes, ({ id, parentId = id }) => partOf(parentId))]
    .filter(([, own]) => own.some(({ parentId }) => parentId !== undefined))
    .map(([part, own]) => {
      const ranks = [...groupBy(own, ({ rank }) => rank).values()].sort(([a], [b]) => a.rank - b.rank);
      return {
        own: ranks.flat(),
        width: Math.max(...ranks.map(({ length }) => length)) + (labeled.has(part) ? 1.5 : 0),
      };
    });
  const room = Math.max(MOST_IN_ONE_ROW, 2 * Math.sqrt(all.reduce((sum, { width }) => sum + width, 0)));
  const rows: (readonly PlannedNode[])[][] = [];
  let used = Infinity;
  for (const { own, width } of all) {
    if (used + width > room) [used] = [0, rows.push([])];
    rows.at(-1)?.push(own);
    used += width;
  }
  return rows;
}

/** Graphviz puts all unconnected parts in one row. These invisible edges put each part below the row before it. */
function planRows(rows: ReturnType<typeof wrapParts>, { edges }: Hubs): PlannedEdge[] {
  const above = groupBy(edges, ({ head }) => head);
  const highest = (node: PlannedNode): PlannedNode => {
    const hub = above.get(node)?.[0].tail;
    return hub ? highest(hub) : node;
  };
  const bottomOf = (own: readonly PlannedNode[] = []): PlannedNode | undefined =>
    own.find(({ rank }) => rank === own.at(-1)?.rank);
  const depthOf = (node: PlannedNode | undefined, [first]: readonly PlannedNode[] = []): number =>
    node && first ? node.rank - highest(first).rank : 0;
  return neighbors(rows).flatMap(([uppers, lowers]) => {
    const height = Math.max(...uppers.map((own) => depthOf(bottomOf(own), own)));
    return lowers.flatMap((lower, at) => {
      const upper = uppers[Math.min(at, uppers.length - 1)];
      const [tail, [head]] = [bottomOf(upper), lower];
      const length = 1 + height - depthOf(tail, upper) + Math.max(1, depthOf(head, lower));
      return tail && head ? { tail, head, attributes: [['minlen', String(length)]] } : [];
    });
  });
}

/** Graphviz routes lines through titles. So a title is at the bottom if more lines enter its frame, and those beside it, than leave them. */
function findLowTitles({ groups, lines, boxOf, groupsIn, pathOf, spanOf }: Outline, areAtLeft: boolean): Set<string> {
  const clients = groupBy(lines, ({ to }) => to);
  const crossed = (side: 'upper' | 'lower'): ReadonlyMap<string, readonly string[]> => {
    const framesAt = ({ from, to, isLevel }: PictureLine): readonly string[] => {
      const [own, other] = spanOf(from)[0] > spanOf(to)[0] === (side === 'upper') ? [to, from] : [from, to];
      // The lines to a volume pass the title if its pool is as wide as its clients.
      const width = boxOf(own)?.shape === 'volume' ? groupsIn(boxOf(own)?.parentId).length : 0;
      const isClear = areAtLeft && width > 2 && width >= (clients.get(own)?.length ?? 0);
      return isLevel || isClear
        ? []
        : pathOf(own)
            .slice(1)
            .filter((id) => !pathOf(other).includes(id));
    };
    return groupBy(lines.flatMap(framesAt), (id) => id);
  };
  const [left, entered] = [crossed('upper'), crossed('lower')];
  const rows = groupBy(groups, ({ elementId, shape }) => `${shape} ${spanOf(elementId)[0]}`);
  return new Set(
    [...rows.values()].flatMap((own) => {
      const ids = own.map(({ elementId }) => elementId);
      const [above = 0, below = 0] = [entered, left].map((some) =>
        Math.max(...ids.map((id) => some.get(id)?.length ?? 0)),
      );
      return above > below ? ids : [];
    }),
  );
}

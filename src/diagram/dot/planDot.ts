import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DotAttributes } from '#formats/dot/dotAst.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DotNames } from './dotNames.ts';
import type { DotPlan, PlannedEdge } from './dotPlan.ts';
import type { Line, Outline } from './outline.ts';
import { labelWidth, planHubs, type Hubs } from './planHubs.ts';
import { tie, withRanks, type RankedNode, type RankedOutline } from './rankedOutline.ts';
import { rankOutline } from './rankOutline.ts';

const MOST_IN_ONE_ROW = 3;
const UNRANKED = ['constraint', 'false'] as const;

/**
 * Plans a graph that Graphviz draws with the ranks of `rankOutline`. Every edge gets its exact length as `minlen`, and invisible edges
 * connect what no arrow does, which leaves Graphviz only one ranking.
 */
export function planDot(unranked: Outline, diagram: Diagram, names: DotNames): DotPlan {
  // DRBD partners are left and right of each other in either direction, and each is read from top to bottom. So are servers before they are linked.
  const hasPartners = unranked.lines.some(({ isLevel, arrow }) => isLevel && arrow.sideBySide !== true);
  const isUnlinked = unranked.lines.length === 0 && diagram.groups.some(({ shape }) => shape === 'server');
  const direction = hasPartners || isUnlinked ? 'TB' : diagram.direction;
  const outline = withRanks(unranked, rankOutline(unranked, { stacks: diagram.stacks, direction }), names);
  const hubs = planHubs(outline, names);
  const visible = planLines(outline, hubs);
  const edges = [...planColumns(outline, visible), ...hubs.edges, ...visible];
  return {
    direction,
    isRanked: outline.frames.size > 0,
    nodes: hubs.nodes,
    edges: [...edges, ...planPins(outline, hubs, edges), ...(direction === 'TB' ? wrapParts(outline, hubs) : [])],
    ...(direction === 'TB' && { titles: placeTitles(outline, visible) }),
  };
}

interface End {
  /** The nodes that the edge can end at. */
  readonly row: readonly RankedNode[] | undefined;
  /** The place of the other end in drawing order. */
  readonly place: number;
}

function planLines(outline: RankedOutline, { twins, spaced }: Hubs): PlannedEdge[] {
  const { leaves, lines, leavesOf, spanOf, rowsOf } = outline;
  const places = new Map(leaves.map((leaf, at) => [leaf, at]));
  const occupied = new Set(outline.nodes.map(({ rank }) => rank));
  const endAt = ([id, ...around]: readonly string[], other: string, isLower: boolean): End => {
    // A line to a frame's first boxes would have to go around whatever else is at the rank of its hub.
    const own = isLower ? twins.get(id) : undefined;
    const twin = own && (around.length > 0 || occupied.has(own.rank)) ? own : undefined;
    const [leaf] = leavesOf(other);
    return { row: twin ? [twin] : rowsOf(id).at(isLower ? 0 : -1), place: (leaf && places.get(leaf)) ?? 0 };
  };
  const ends = lines.map(({ from, to, paths }) => {
    const isUpward = spanOf(from)[0] > spanOf(to)[0];
    return [endAt([from, ...paths[0].slice(1)], to, isUpward), endAt([to, ...paths[1].slice(1)], from, !isUpward)];
  });
  // The hidden ends of the lines to a frame are spread over its nearest rank, in the order of their other ends.
  const anchors = new Map<End, RankedNode | undefined>();
  for (const [row = [], own] of groupBy(ends.flat(), (end) => end.row)) {
    for (const [at, end] of own.toSorted((a, b) => a.place - b.place).entries()) {
      anchors.set(end, row[Math.ceil(((at + 0.5) * row.length) / own.length) - 1]);
    }
  }
  const columns = new Map(rowsOf(undefined).flatMap((row) => row.map((node, at) => [node, at] as const)));
  // Lines matter more than the invisible edges between frames.
  const pull: DotAttributes = outline.frames.size > 0 ? [['weight', '4']] : [];
  return lines.flatMap((line, at): PlannedEdge[] => {
    const [tail, head] = (ends[at] ?? []).map((end) => anchors.get(end));
    if (!tail || !head) return [];
    const edge = { tail: tail.id, head: head.id, line };
    if (head.rank > tail.rank) return [{ ...tie(tail, head, ...pull), line }];
    const isStraight = line.isLevel && Math.abs((columns.get(tail) ?? 0) - (columns.get(head) ?? 0)) === 1;
    if (head.rank < tail.rank || !isStraight)
      return [{ ...edge, attributes: [UNRANKED], isArc: head.rank === tail.rank }];
    // The weight pulls both ends to the gap between their frames, so that the label is in that gap.
    if (spaced.has(line)) return [{ ...tie(tail, head, ['weight', '40']), line }];
    return [{ ...edge, attributes: [UNRANKED, ['minlen', String(levelLength(line))]] }];
  });
}

/** The `minlen` of a level line with room for its label and the margins of frames. A unit is 18 points, or 36 if the graph has a label. */
function levelLength(line: Line): number {
  const margins = 12 * (line.paths[0].length + line.paths[1].length);
  return line.arrow.label === undefined ? 2 : Math.ceil((labelWidth(line) + margins) / 36);
}

/** Invisible edges that keep the rows of a machine in columns, and mounts, controllers, tier members and boxes that count up ("Switch A", "Switch B") in order. */
function planColumns(outline: RankedOutline, visible: readonly PlannedEdge[]): PlannedEdge[] {
  const { frames, nodes, parts, machineOf, rowsOf } = outline;
  const pairs = new Set(visible.flatMap(({ tail, head }) => [`${tail}\n${head}`, `${head}\n${tail}`]));
  const isLinked = (one: RankedNode, other: RankedNode): boolean => pairs.has(`${one.id}\n${other.id}`);
  const columns = [...frames.keys()]
    .flatMap((id) => (machineOf(id) === id ? neighbors(rowsOf(id)) : []))
    .filter(([uppers, lowers]) => !uppers.some((upper) => lowers.some((lower) => isLinked(upper, lower))))
    .flatMap(([uppers, lowers]) => {
      const [few, many] = uppers.length < lowers.length ? [uppers, lowers] : [lowers, uppers];
      return many.map((node, at) => tie(few[Math.floor((at * few.length) / many.length)] ?? node, node));
    });
  const series = groupBy(nodes, ({ id, parentId, rank, box }) => {
    const isOrdered =
      box?.shape === 'mount' || box?.shape === 'controller' || frames.get(parentId ?? '')?.shape === 'tier';
    const stem = isOrdered ? '' : box?.label.replace(/(\d+|\b[A-Z])$/, '');
    return box ? [parentId ?? parts.find(id), rank, box.shape, stem].join('\n') : id;
  });
  const rows = [...series.values()].flatMap((own) => neighbors(own)).filter((pair) => !isLinked(...pair));
  return [...columns, ...rows.map((pair) => tie(...pair))];
}

/** Invisible edges that connect what is still loose: first within each frame, then along the lines that Graphviz does not rank. */
function planPins({ frames, rowsOf }: RankedOutline, { nodes }: Hubs, edges: readonly PlannedEdge[]): PlannedEdge[] {
  const tied = createDisjointSets();
  const byId = new Map(nodes.map((node) => [node.id, node]));
  for (const { tail, head, attributes } of edges) if (!attributes.includes(UNRANKED)) tied.join(tail, head);
  const candidates = [
    ...[...frames.keys()].reverse().flatMap((id) => neighbors(rowsOf(id).flat())),
    ...edges.map(({ tail, head }) => [byId.get(tail), byId.get(head)] as const),
  ];
  return candidates.flatMap(([one, other]) => {
    if (!one || !other || tied.find(one.id) === tied.find(other.id)) return [];
    tied.join(one.id, other.id);
    return tie(one, other);
  });
}

/** Graphviz puts all unconnected parts in one row. These invisible edges put each part below the one that is a row earlier. */
function wrapParts({ parts, pathOf }: RankedOutline, { nodes }: Hubs): PlannedEdge[] {
  const framed = nodes.filter(({ parentId }) => parentId !== undefined);
  const partOf = ({ id, parentId = id }: RankedNode): string => parts.find(pathOf(parentId).at(-1) ?? id);
  const byPart = groupBy(nodes, partOf);
  const ordered = [...new Set(framed.filter(({ box }) => box).map(partOf))].map(
    (part) => byPart.get(part)?.toSorted((a, b) => a.rank - b.rank) ?? [],
  );
  const columns = Math.max(MOST_IN_ONE_ROW, Math.ceil(Math.sqrt(ordered.length)));
  return ordered.slice(columns).flatMap(([head], at) => {
    const tail = ordered[at]?.at(-1);
    return tail && head ? { tail: tail.id, head: head.id, attributes: [['minlen', '2']] } : [];
  });
}

/** Graphviz routes lines through titles. So a title is at the side of its frame that fewer lines cross, and at the left if both are crossed. */
function placeTitles(outline: RankedOutline, visible: readonly PlannedEdge[]): Map<string, DotAttributes> {
  const { frames, lines, pathOf, spanOf } = outline;
  const crossed = (side: 'upper' | 'lower'): ReadonlyMap<string, readonly string[]> => {
    const framesAt = ({ from, to, paths, isLevel }: Line): readonly string[] =>
      isLevel ? [] : paths[spanOf(from)[0] > spanOf(to)[0] === (side === 'upper') ? 1 : 0].slice(1);
    return groupBy(lines.flatMap(framesAt), (id) => id);
  };
  const [left, entered] = [crossed('upper'), crossed('lower')];
  const arcs = visible.flatMap(({ tail, isArc }) => (isArc ? tail : []));
  const arched = new Set(arcs.flatMap((tail) => pathOf(tail).filter((id) => spanOf(id)[0] === spanOf(tail)[0])));
  const rows = groupBy(frames.keys(), (id) => `${frames.get(id)?.shape} ${spanOf(id)[0]}`);
  return new Map(
    [...rows.values()].flatMap((ids) => {
      const [above = 0, below = 0] = [entered, left].map((some) =>
        Math.max(...ids.map((id) => some.get(id)?.length ?? 0)),
      );
      const isBelow = above > below || ids.some((id) => arched.has(id));
      const place = Object.entries({
        ...(isBelow && { labelloc: 'b' }),
        ...((isBelow ? below : above) > 0 && { labeljust: 'l' }),
      });
      return ids.map((id) => [id, place] as const);
    }),
  );
}

function neighbors<Item>(items: readonly Item[]): (readonly [Item, Item])[] {
  return items.slice(1).map((item, at) => [items[at] ?? item, item]);
}

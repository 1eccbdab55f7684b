import { idsIn, type Grid } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { graphTree, type GraphTree, type LiftedEdge } from './graphTree.ts';
import type { Axis, Content, LayoutGraph, LayoutNode, Size } from './layout.ts';
import { rankTasks } from './rankUnits.ts';
import { across, AXES, pointOn } from './rects.ts';

type Pair = [x: number, y: number];

/** A node, a row or a column with its size. A frame has one item, its content. */
export interface Cell {
  /** The id of a node. Unique among all cells. */
  readonly key: string;
  readonly node?: LayoutNode;
  readonly size: Pair;
  /** The top left corner, once the cell is placed. */
  readonly at: Pair;
  readonly items: readonly Cell[];
  /** The axis along which the items follow each other. */
  readonly axis: Axis;
  /** The gap before each item. */
  readonly gaps: readonly number[];
  /** The edges between different items. */
  readonly edges: readonly LiftedEdge[];
  /** The items are peers, which line up and move together. */
  readonly isRigid: boolean;
  /** The distance from the top to the first peer inside. */
  readonly baseline: number;
  /** The room before and after the content of a frame. */
  readonly insets: readonly [Pair, Pair];
}

export interface Measurer {
  ofNode(id: string): Cell;
  /** Measures some children of a container. */
  ofGrid(containerId: string, grid: Grid): Cell;
}

/** The distance between parallel lines. */
export const TRACK = 10;
const GAP = { peers: 16, apart: 24, linked: 34, bus: 16, localBus: 4, besideLabel: 18 };
const TIGHT_GAP = { ...GAP, peers: 12, apart: 16, linked: 28, besideLabel: 0 };
/** Like neighbors get one size if the smaller has this share of the larger. */
const SIMILAR = 0.75;

const LEAF = { items: [], axis: 1, gaps: [], edges: [], isRigid: false, baseline: 0 } as const;
const NO_INSETS: Cell['insets'] = [
  [0, 0],
  [0, 0],
];

/** Names the gap before an item, or a side of a frame's padding, so that it can be widened. Left and right grow together. */
export function gapKey({ key }: Pick<Cell, 'key'>, axis: Axis, place: 'before' | 0 | 1): string {
  return `${key} ${axis} ${axis === 0 && place === 1 ? 0 : place}`;
}

/** Sizes cells from the inside out. Each gap has room for the lines and labels that are expected in it, plus its entry in `extras`. */
export function createMeasurer(
  graph: LayoutGraph,
  contents: ReadonlyMap<string, Content>,
  extras: ReadonlyMap<string, number>,
): Measurer {
  const tree = graphTree(graph);
  const known = new Map<string, Cell>();
  const starting = groupBy(tree.edges, ({ children }) => children[0]);
  const entering = groupBy(
    tree.edges.filter(({ edge, children }) => !edge.isReplication && edge.ends[1] !== children[1]),
    ({ edge }) => edge.ends[1],
  );
  const inward = groupBy(
    tree.edges.filter(({ children }) => children[0] === children[1]),
    ({ edge: { ends }, containerId, children }) => (ends[0] === ends[1] ? containerId : children[0]),
  );

  const measureNode = (node: LayoutNode): Cell => {
    const { id: key, frame } = node;
    const size: Pair = [node.width, node.height];
    const leaf: Cell = { ...LEAF, key, node, size, at: [0, 0], insets: NO_INSETS, baseline: -(node.drop ?? 0) };
    const grid = contents.get(key)?.grid;
    if (!frame || grid === undefined) return leaf;
    const content = ofGrid(key, grid);
    // A box that the title covers moves aside, so that lines can reach it from above.
    const first = tree.nodeOf(idsIn(grid)[0] ?? key);
    // In the author's rows, they can as well come from the side.
    const isFixed = (graph.isTight === true && graph.grid !== undefined) || first.frame;
    const lines = isFixed ? 0 : (entering.get(first.id)?.length ?? 0);
    const covered = lines === 0 ? 0 : Math.max(0, frame.title.width + 8 + 14 * Math.min(3, lines) - first.width);
    const inset = (axis: Axis, side: 0 | 1): number => {
      const room = (inward.get(key) ?? []).map(({ edge }) => 18 + axis * extentOf(edge.label, 1));
      const usual = axis === 1 && side === 0 ? frame.top : frame.padding + Math.max(0, ...room);
      const aside = axis === 0 ? Math.min(covered, side === 0 ? Infinity : 4 * TRACK) : 0;
      return usual + aside + (extras.get(gapKey(leaf, axis, side)) ?? 0);
    };
    for (const axis of AXES) size[axis] = Math.max(size[axis], inset(axis, 0) + content.size[axis] + inset(axis, 1));
    return {
      ...leaf,
      items: [content],
      baseline: node.peers === undefined ? inset(1, 0) + content.baseline : 0,
      insets: [
        [inset(0, 0), inset(1, 0)],
        [inset(0, 1), inset(1, 1)],
      ],
    };
  };

  const ofNode = (id: string): Cell => {
    const cell = known.get(id) ?? measureNode(tree.nodeOf(id));
    known.set(id, cell);
    return { ...cell, size: [...cell.size], at: [0, 0] };
  };

  const ofGrid = (containerId: string, grid: Grid): Cell => {
    if (typeof grid === 'string') return ofNode(grid);
    const axis = grid.direction === 'row' ? 0 : 1;
    const unitOf = rankTasks(graph).get(containerId)?.unitOf;
    const runs = runsOf(grid.items, (item) => (typeof item === 'string' && unitOf?.get(item)) || item);
    const isRigid = runs.length === 1;
    const parts = isRigid ? grid.items : runs.map((run) => (run.length > 1 ? { ...grid, items: run } : run[0]));
    const items = parts.map((part) => ofGrid(containerId, part));
    const places = new Map(parts.flatMap((part, at) => idsIn(part).map((id) => [id, at] as const)));
    const spans = [...places].flatMap(([id, from]) =>
      (starting.get(id) ?? []).flatMap((lifted): Span[] => {
        const to = places.get(lifted.children[1]) ?? from;
        return from === to ? [] : [{ lifted, first: Math.min(from, to), last: Math.max(from, to) }];
      }),
    );
    // A much narrower item stays so if lines have to pass it.
    const widest = Math.max(...items.map(({ size }) => size[0]));
    const makesWay = ({ size }: Cell, at: number): boolean =>
      axis === 1 && !isRigid && size[0] < 0.9 * widest && spans.some(({ first, last }) => first < at && at < last);
    equalize(
      items.filter((item, at) => !makesWay(item, at)),
      axis,
      isRigid,
    );
    const split = { axis, items, isRigid, spans, gap: graph.isTight && axis === 0 ? TIGHT_GAP : GAP } as const;
    const gaps = items.map((item, at) =>
      at === 0 ? 0 : gapBefore(at, split, tree) + (extras.get(gapKey(item, axis, 'before')) ?? 0),
    );
    const isAligned = isRigid && axis === 0;
    const baseline = isAligned ? Math.max(...items.map((item) => item.baseline)) : (items[0]?.baseline ?? 0);
    const breadths = items.map(
      (item, at) => item.size[across(axis)] + (isAligned ? baseline - item.baseline : 0) + lanesBeside(at, split, tree),
    );
    const length = items.reduce((sum, item, at) => sum + item.size[axis] + (gaps[at] ?? 0), 0);
    return {
      key: `${items[0]?.key ?? containerId}+`,
      size: pointOn(axis, length, Math.max(0, ...breadths)),
      at: [0, 0],
      items,
      axis,
      gaps,
      edges: spans.map(({ lifted }) => lifted),
      isRigid,
      baseline,
      insets: NO_INSETS,
    };
  };
  return { ofNode, ofGrid };
}

/** An edge with the places of the items that it joins. */
interface Span {
  readonly lifted: LiftedEdge;
  readonly first: number;
  readonly last: number;
}

interface SplitDraft extends Pick<Cell, 'axis' | 'items' | 'isRigid'> {
  readonly spans: readonly Span[];
  readonly gap: typeof GAP;
}

function extentOf(label: Size | undefined, axis: Axis): number {
  return (axis === 0 ? label?.width : label?.height) ?? 0;
}

function isBuses({ node, items }: Cell): boolean {
  return node ? node.bus !== undefined : items.every(isBuses);
}

function gapBefore(at: number, { axis, items, isRigid, spans, gap }: SplitDraft, tree: GraphTree): number {
  const crossing = spans.filter(({ first, last }) => first < at && at <= last);
  const ending = crossing.filter(({ first, last }) => (isRigid ? last - first === 1 : first === at - 1 || last === at));
  const labels = ending
    .filter(({ last }) => last === at)
    .map(({ lifted: { edge } }) => extentOf(axis === 0 ? edge.label : (edge.detourLabel ?? edge.label), axis));
  const label =
    Math.max(0, ...labels) +
    (axis === 0 && ending.some(({ lifted: { edge } }) => edge.rows && edge.label) ? gap.besideLabel : 0);
  const buses = items.slice(at - 1, at + 1).filter(isBuses);
  if (axis === 1 && items[at]?.node?.bus?.isLocal) return gap.localBus;
  if (buses.length === 2) return gap.bus / (axis + 1);
  if (ending.length === 0) return isRigid ? gap.peers : gap.apart;
  const lines = ending
    .map(({ lifted }) => lifted.edge)
    .filter(({ ends, isReplication }) => !isReplication && !tree.nodeOf(ends[1]).bus);
  const count = new Set(lines.map(({ bundle, ends }) => bundle ?? ends.join())).size;
  const tracks = Math.max(0, Math.min(count - 2, Math.round(1.5 * Math.sqrt(count))));
  return (buses.length > 0 ? gap.apart : gap.linked) + label + tracks * TRACK;
}

/** The room for the edges that pass an item: below it in a row, and on both sides in a column. */
function lanesBeside(at: number, { axis, items, spans }: SplitDraft, tree: GraphTree): number {
  const item = items[at];
  const passing = spans.filter(({ first, last }) => first < at && at < last).map(({ lifted }) => lifted);
  if (!item || isBuses(item) || !passing[0] || (axis === 1 && !tree.nodeOf(passing[0].containerId).frame)) return 0;
  const lanes = [...groupBy(passing, ({ edge }) => edge.bundle ?? edge.id).values()].slice(0, 6);
  const room = lanes.reduce(
    (sum, [{ edge }]) => sum + TRACK + (axis === 0 ? extentOf(edge.detourLabel ?? edge.label, 1) + 4 : 0),
    TRACK,
  );
  return room + axis * TRACK;
}

/** Gives like neighbors one size. Along their row or column, only peers and boxes grow. */
function equalize(items: readonly Cell[], along: Axis, isRigid: boolean): void {
  for (const [like, own] of groupBy(items, ({ node }) => node?.like)) {
    if (like === undefined) continue;
    for (const axis of isRigid || (along === 0 && !own[0].node?.frame) ? AXES : [across(along)]) {
      const share = isRigid && axis !== along ? 0.01 : SIMILAR;
      let most = Infinity;
      for (const { size } of own.toSorted((a, b) => b.size[axis] - a.size[axis])) {
        if (size[axis] < share * most) most = size[axis];
        size[axis] = most;
      }
    }
  }
}

/** Groups consecutive items that have the same key. */
function runsOf<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  const runs: [T, ...T[]][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && keyOf(run[0]) === keyOf(item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

import { memoize } from '#core/lazy.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { graphTree, type GraphTree } from './graphTree.ts';
import { PAGE, type LayoutGraph, type LayoutNode, type Rankings } from './layout.ts';

/** Siblings that are ranked as one: peers, or the frames that divide them. Any other node is a unit of its own. */
export interface Unit {
  readonly nodes: readonly [LayoutNode, ...LayoutNode[]];
  /** The ids in each row. Replica sets get a row each if they are many, or if racks divide them. */
  readonly rows: readonly (readonly string[])[];
}

/** What Graphviz is asked about one container. */
export interface RankTask {
  readonly units: readonly Unit[];
  readonly unitOf: ReadonlyMap<string, Unit>;
  /** The units that have edges, by their numbers in the DOT text. */
  readonly linked: readonly Unit[];
  /** It has no ids and no sizes, so most edits keep it. Undefined if there is nothing to decide. */
  readonly dot: string | undefined;
  /** The container has only some members of a cluster or pool. */
  readonly isPartial: boolean;
}

/** More peers than this get a row for each replica set. */
const MOST_IN_ONE_ROW = 4;
/** With more edges than this, Graphviz spends less time on reducing crossings. */
const MANY_EDGES = 200;
/** Mean positions are compared to a hundredth, so that rounding errors decide no order. */
const AIM_PRECISION = 100;

/** The task of each container. */
export const rankTasks = memoize((graph: LayoutGraph): ReadonlyMap<string, RankTask> => {
  const tree = graphTree(graph);
  const peers = graph.nodes.filter((node) => node.peers !== undefined);
  const groups = groupBy(peers, (node) => node.peers);
  const held = groupBy(
    peers.flatMap((node) =>
      tree.pathTo(node.id).map((childId, at, path) => ({ node, childId, containerId: path[at - 1] ?? PAGE })),
    ),
    ({ containerId }) => containerId,
  );
  const sets = replicaSets(graph, tree);
  const taskOf = (id: string): RankTask => {
    const { join, find } = createDisjointSets();
    const [inside, stacked] = [groupBy(held.get(id) ?? [], ({ node }) => node.peers), new Set<string>()];
    for (const own of inside.values()) {
      for (const { node, childId } of own) {
        join(own[0].childId, childId);
        if (node.isStacked) stacked.add(childId);
      }
    }
    const isPartial = [...inside].some(([key, own]) => own.length < (groups.get(key)?.length ?? 0));
    const children = tree.childrenOf(id).filter(({ bus }) => !bus);
    const units = [...groupBy(children, (node) => find(node.id)).values()].map((nodes): Unit => {
      const ids = nodes.map((node) => node.id);
      if (ids.some((one) => stacked.has(one))) return { nodes, rows: ids.map((one) => [one]) };
      const rows = [...groupBy(ids, sets)].sort(([a], [b]) => a - b).map(([, row]) => row);
      const setNumbers = groups.get(nodes[0].peers)?.map((node) => sets(node.id));
      const hasSeveralSets = new Set(setNumbers?.filter(Number.isFinite)).size > 1;
      return { nodes, rows: hasSeveralSets && (isPartial || ids.length > MOST_IN_ONE_ROW) ? rows : [ids] };
    });
    const unitOf = new Map(units.flatMap((unit) => unit.nodes.map((node) => [node.id, unit] as const)));
    const pairs = tree.edgesIn(id).flatMap(({ edge, children: ends }) => {
      const [from, to] = ends.map((end) => unitOf.get(end));
      return from && to && from !== to ? [edge.isReversed ? [to, from] : [from, to]] : [];
    });
    return { units, unitOf, isPartial, ...writeTask(units, pairs) };
  };
  return new Map(tree.containerIds.map((id) => [id, taskOf(id)]));
});

/** Numbers the sets of peers that replicate to each other, in the order of their edges. Any other peer gets infinity. */
function replicaSets({ edges }: LayoutGraph, tree: GraphTree): (id: string) => number {
  const { join, find } = createDisjointSets();
  const peerAt = (end: string): string => tree.pathTo(end).findLast((id) => tree.nodeOf(id).peers !== undefined) ?? end;
  const pairs = edges
    .filter((edge) => edge.isReplication)
    .map(({ ends }) => [peerAt(ends[0]), peerAt(ends[1])] as const);
  for (const pair of pairs) join(...pair);
  const numbers = new Map(pairs.map(([id], at) => [find(id), at] as const).reverse());
  return (id) => numbers.get(find(id)) ?? Infinity;
}

function writeTask(units: readonly Unit[], pairs: readonly (readonly Unit[])[]): Pick<RankTask, 'linked' | 'dot'> {
  const ends = new Set(pairs.flat());
  if (ends.size <= 2) return { linked: [...ends], dot: undefined };
  const linked = units.filter((unit) => ends.has(unit));
  const numbers = new Map(linked.map((unit, at) => [unit, at]));
  const edges = new Set(pairs.map((pair) => pair.map((unit) => numbers.get(unit)).join('->')));
  // Only ranks and orders are read, so Graphviz spends no time on coordinates and curves.
  const limits = `splines=none;nslimit=0;${edges.size > MANY_EDGES ? 'mclimit=0.1;' : ''}`;
  return { linked, dot: `digraph{${limits}node[shape=point];${[...linked.keys(), ...edges].join(';')}}` };
}

/** The DOT texts that Graphviz must rank before a graph can be laid out. */
export const dotsOf = memoize((graph: LayoutGraph): readonly string[] =>
  [...rankTasks(graph).values()].flatMap(({ dot }) => dot ?? []),
);

/** The units of a container, rank by rank. Those without edges join the first rank. */
export function rankUnits(graph: LayoutGraph, id: string, rankings: Rankings): Unit[][] {
  const task = rankTasks(graph).get(id);
  if (!task) return [];
  const { units, unitOf, linked, dot = '' } = task;
  const [first = [], ...rest] =
    rankings.get(dot)?.map((rank) => rank.flatMap((at) => linked[at] ?? [])) ?? linked.map((unit) => [unit]);
  const ranked = new Set(linked);
  const unranked = units.filter((unit) => !ranked.has(unit));
  return [[...first, ...unranked], ...rest].map(createRankOrder(graph, id, unitOf));
}

/** Returns a function that corrects the order of a rank. Graphviz does not see where in a unit an edge ends, or which units keep their order. */
function createRankOrder(
  graph: LayoutGraph,
  id: string,
  unitOf: RankTask['unitOf'],
): (rank: readonly Unit[]) => Unit[] {
  const tree = graphTree(graph);
  const ties = groupBy(
    tree
      .edgesIn(id)
      .flatMap(({ edge, children: [from, to] }) => [
        { own: unitOf.get(from), other: unitOf.get(to), end: edge.ends[1] },
        { own: unitOf.get(to), other: unitOf.get(from), end: edge.ends[0] },
      ])
      .filter(({ own, other }) => other && own !== other),
    ({ own }) => own,
  );
  const indexOf = (unit: Unit): number => tree.indexOf(unit.nodes[0].id);
  const neighborsOf = (unit: Unit): string =>
    ties.get(unit)?.every(({ other }) => other?.nodes[0].keepsOrder)
      ? 'fixed'
      : [...new Set(ties.get(unit)?.map(({ other }) => other?.nodes[0].id ?? PAGE))].sort().join();
  /** The mean position of the far ends of a unit's edges: by their unit, and then within it. */
  const aimOf = memoize((unit: Unit) => ({
    at: (ties.get(unit) ?? [])
      .map(({ end, other = unit }) => indexOf(other) * graph.nodes.length + tree.indexOf(end))
      .reduce((sum, at, _, all) => sum + at / all.length, 0),
  }));
  const byIndex = (a: Unit, b: Unit): number => indexOf(a) - indexOf(b);
  const byAim = (a: Unit, b: Unit): number => Math.round(AIM_PRECISION * (aimOf(a).at - aimOf(b).at)) || byIndex(a, b);
  return (rank) => {
    const aimed = sortAmong(rank, neighborsOf, byAim);
    return sortAmong(aimed, (unit) => unit.nodes[0].keepsOrder || unit, byIndex);
  };
}

/** Sorts the items that have the same key among their own places. */
function sortAmong<T>(items: readonly T[], keyOf: (item: T) => unknown, compare: (a: T, b: T) => number): T[] {
  const groups = new Map([...groupBy(items, keyOf)].map(([key, own]) => [key, own.toSorted(compare).reverse()]));
  return items.map((item) => groups.get(keyOf(item))?.pop() ?? item);
}

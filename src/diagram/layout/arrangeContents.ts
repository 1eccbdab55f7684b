import { once } from '#core/lazy.ts';
import { isCallout } from '#core/model/appearance.ts';
import { completeGrid, filterGrid, gridOfRows, idsIn, joinGrids, mapGrid, type Grid } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { graphTree, type GraphTree } from './graphTree.ts';
import { PAGE, type Content, type LayoutGraph, type LayoutNode, type Rankings } from './layout.ts';
import { createMeasurer, type Measurer } from './measureCells.ts';
import { rankTasks, rankUnits, type Unit } from './rankUnits.ts';
import { storedRanks } from './storedRanks.ts';

/** Without a page width, rows wrap at this width. It grows with the content, so that a large diagram is not a narrow strip. */
const USUAL_WIDTH = 850;
/** Without a page width, peers, the machines along a network and this many other machines stay in one row. */
const MOST_UNWRAPPED = 6;
/** This many callouts side by side fit a page. */
const MOST_CALLOUTS = 3;

/**
 * Decides the rows and columns of every container. What the author has placed keeps its order, and the rest follows Graphviz's ranks. `reserve` is
 * the part of the page's width that lines around its content need.
 */
export function arrangeContents(graph: LayoutGraph, rankings: Rankings, reserve: number): ReadonlyMap<string, Content> {
  const tree = graphTree(graph);
  const contents = new Map<string, Content>();
  const measurer = createMeasurer(graph, contents, new Map());
  const placedIn = createPlacer(graph, tree);
  for (const id of tree.containerIds) {
    const { role } = tree.nodeOf(id).frame ?? {};
    const margin = tree
      .pathTo(id)
      .reduce((sum, one) => sum + 2 * (tree.nodeOf(one).frame?.padding ?? 0), id === PAGE ? reserve : 0);
    const automatic = automaticGrid(graph, id, rankUnits(graph, id, rankings), { measurer, margin });
    const placed = placedIn(id, automatic);
    const grid = id === PAGE ? withCallouts(placed ?? automatic, graph, tree) : (placed ?? automatic);
    contents.set(id, {
      grid,
      movable: filterGrid(grid, (one) => !tree.nodeOf(one).bus?.isLocal),
      hiddenIds: tree.childrenOf(id).flatMap(({ hiddenIds = [] }) => hiddenIds),
      isPlaced: placed !== undefined,
      role,
    });
  }
  return contents;
}

/** Gives the callouts that the author has not placed rows of their own: above the row of their element, or below it if that is the last of several. */
function withCallouts(grid: Grid, graph: LayoutGraph, tree: GraphTree): Grid {
  const ties = tree.edgesIn(PAGE).filter(({ children: [id] }) => isCallout(id) && !idsIn(graph.grid).includes(id));
  if (ties.length === 0) return grid;
  const rest = filterGrid(grid, (id) => ties.every(({ children }) => children[0] !== id));
  const rows = typeof rest !== 'string' && rest.direction === 'column' ? rest.items : [rest];
  const filled = rows.flatMap((row, at) => {
    const own = idsIn(row).flatMap((id) => ties.flatMap(({ children: [from, to] }) => (to === id ? from : [])));
    const callouts = gridOfRows([...groupBy(own, (id) => Math.floor(own.indexOf(id) / MOST_CALLOUTS)).values()]);
    return at > 0 && at === rows.length - 1 ? [row, callouts] : [callouts, row];
  });
  return joinGrids('column', filled);
}

/**
 * Creates the function that applies the stored grid to a container. A child that the grid lacks takes the place of its first content there, or of
 * a hidden container. So an arrangement outlasts grouping, ungrouping, and a change of layers.
 */
function createPlacer({ grid }: LayoutGraph, tree: GraphTree): (id: string, automatic: Grid) => Grid | undefined {
  const stored = new Set(idsIn(grid).filter((id) => !tree.nodeOf(id).bus?.isLocal));
  const firstInside = new Map([...stored].reverse().flatMap((id) => tree.pathTo(id).map((one) => [one, id] as const)));
  const placeOf = ({ id, hiddenIds }: LayoutNode): string | undefined =>
    stored.has(id)
      ? id
      : (firstInside.get(id) ??
        hiddenIds?.find((one) => stored.has(one)) ??
        tree.childrenOf(id).map(placeOf).find(Boolean));
  return (id, automatic) => {
    if (grid === undefined) return undefined;
    const places = new Map(
      groupBy(
        tree.childrenOf(id).filter(({ bus }) => !bus?.isLocal),
        placeOf,
      ),
    );
    places.delete(undefined);
    if (places.size < 2) return undefined;
    const placed = mapGrid(grid, (place) => {
      const own = places.get(place);
      places.delete(place);
      return own && (own.length === 1 ? own[0].id : filterGrid(automatic, (one) => own.includes(tree.nodeOf(one))));
    });
    const known = new Set(idsIn(placed));
    const usersOf = groupBy(tree.edgesIn(id), ({ children }) => children[1]);
    const isLoose = (one: string): boolean =>
      tree.nodeOf(one).bus?.isLocal === false &&
      !known.has(one) &&
      usersOf.get(one)?.some(({ children }) => !tree.nodeOf(children[0]).bus) === true;
    const rest = completeGrid(
      placed,
      filterGrid(automatic, (one) => !isLoose(one)),
    );
    const loose = idsIn(automatic).filter(isLoose);
    return besideUsers(rest, loose, (one) => usersOf.get(one)?.map(({ children }) => children[0]) ?? []);
  };
}

/** Adds networks to the author's rows as `withBuses` does: below the first row that one connects, or above it if it connects no other. */
function besideUsers(grid: Grid, buses: readonly string[], usersOf: (bus: string) => readonly string[]): Grid {
  if (buses.length === 0) return grid;
  if (typeof grid === 'string') return joinGrids('column', [...buses, grid]);
  const { direction, items } = grid;
  const placeOf = new Map(items.flatMap((item, at) => idsIn(item).map((one) => [one, at] as const)));
  const places = groupBy(buses, (bus) => {
    const own = new Set(usersOf(bus).flatMap((one) => placeOf.get(one) ?? []));
    const first = Math.min(...own);
    if (direction === 'column') return own.size > 1 ? `below ${first}` : `in ${first}`;
    return own.size > 1 || typeof items[first] === 'string' ? 'above' : `in ${first}`;
  });
  const filled = items.flatMap((item, at) => [
    besideUsers(item, places.get(`in ${at}`) ?? [], usersOf),
    ...(places.get(`below ${at}`) ?? []),
  ]);
  return joinGrids('column', [...(places.get('above') ?? []), joinGrids(direction, filled)]);
}

function automaticGrid(
  graph: LayoutGraph,
  id: string,
  ranks: readonly (readonly Unit[])[],
  { measurer, margin }: { readonly measurer: Measurer; readonly margin: number },
): Grid {
  const [tree, { maxWidth, direction }] = [graphTree(graph), graph];
  const area = (): number =>
    tree
      .childrenOf(id)
      .map((node) => measurer.ofNode(node.id).size)
      .reduce((sum, [x, y]) => sum + (x + 30) * (y + 50), 0);
  const limit = once(() =>
    maxWidth === undefined ? Math.max(USUAL_WIDTH, Math.sqrt(1.6 * area())) : maxWidth - margin,
  );
  const wrap = (items: readonly Grid[], isKept = false): Grid[][] =>
    items.length < 2 || (isKept && maxWidth === undefined)
      ? [[...items]]
      : wrapRow(items, limit(), (row) => measurer.ofGrid(id, joinGrids('row', row)).size[0]);
  const gridOf = ({ rows }: Unit): Grid => gridOfRows(rows.flatMap((row) => wrap(row, true)));
  const stored = id === PAGE && direction === 'TB' ? storedRanks(graph, ranks.flat(), gridOf) : undefined;
  const { isPartial = false } = rankTasks(graph).get(id) ?? {};
  const grids = stored ?? ranks.map((rank) => rank.map(gridOf));
  // Peers are side by side in either direction, and the rest of their rank stays beside them.
  const isFlat = ranks.length === 1 && (id === PAGE || ranks.flat().some(({ nodes }) => nodes[0].peers !== undefined));
  const rows =
    isPartial &&
    ranks.flat().every(({ nodes }) => nodes[0].peers !== undefined) &&
    direction === 'TB' &&
    ranks.length === 1
      ? grids.flat().map((grid) => [grid])
      : direction === 'TB' || isFlat
        ? grids.flatMap((rank, at) =>
            wrap(
              rank,
              stored !== undefined ||
                tree.childrenOf(id).some(({ bus }) => bus?.isLocal === false) ||
                rank.length <= (ranks[at]?.some(({ nodes }) => nodes[0].keepsOrder) ? MOST_UNWRAPPED : 2),
            ),
          )
        : inColumns(grids, wrap);
  return gridOfRows(withBuses(rows, tree, id, wrap));
}

/** Ranks as columns. One that wraps into a row of its own lies flat. */
function inColumns(ranks: readonly Grid[][], wrap: (items: readonly Grid[], isKept?: boolean) => Grid[][]): Grid[][] {
  const columns = ranks.map((rank) => joinGrids('column', rank));
  return wrap(columns, true).flatMap((row) =>
    row.length === 1 && columns.length > 1 ? wrap(ranks[columns.indexOf(row[0] ?? '')] ?? row) : [row],
  );
}

/** Splits a row into as few rows as fit the limit, of equal length if possible. */
function wrapRow(items: readonly Grid[], limit: number, widthOf: (row: readonly Grid[]) => number): Grid[][] {
  if (widthOf(items) <= limit) return [[...items]];
  const fill = (most: number): Grid[][] => {
    const rows: Grid[][] = [];
    for (const item of items) {
      const row = rows.at(-1);
      if (row && row.length < most && widthOf([...row, item]) <= limit) row.push(item);
      else rows.push([item]);
    }
    return rows;
  };
  const full = fill(Infinity);
  const even = fill(Math.ceil(items.length / full.length));
  return even.length === full.length ? even : full;
}

/** A network goes below the first row that it connects, or above it if it connects no other. A local one goes below its peers, or between their two rows. */
function withBuses(
  rows: readonly Grid[][],
  tree: GraphTree,
  id: string,
  wrap: (items: readonly Grid[]) => Grid[][],
): Grid[][] {
  const buses = tree.childrenOf(id).filter(({ bus }) => bus);
  if (buses.length === 0) return [...rows];
  const rowOf = new Map(rows.flatMap((row, at) => row.flatMap((item) => idsIn(item)).map((one) => [one, at] as const)));
  const attached = groupBy(tree.edgesIn(id), ({ children }) => children[1]);
  const rowsAt = (bus: LayoutNode): number[] =>
    (attached.get(bus.id) ?? []).flatMap(({ children }) => rowOf.get(children[0]) ?? []);
  const local = groupBy(
    buses.filter(({ bus }) => bus?.isLocal),
    (bus) => attached.get(bus.id)?.[0].children[0],
  );
  const withLocal = (item: Grid): Grid => {
    const own = idsIn(item)
      .flatMap((one) => local.get(one) ?? [])
      .sort((a, b) => rowsAt(a).length - rowsAt(b).length);
    const [top = item, ...lower] =
      typeof item !== 'string' && item.direction === 'column' && item.items.length === 2 ? item.items : [];
    return joinGrids('column', [top, ...own.map((bus) => bus.id), ...lower]);
  };
  const before = groupBy(
    buses.filter((one) => !one.bus?.isLocal || !attached.has(one.id)),
    (bus) => {
      const own = new Set(rowsAt(bus));
      return own.size === 0 ? 0 : Math.min(...own) + (own.size > 1 ? 1 : 0);
    },
  );
  return rows.flatMap((row, at) => {
    const own: readonly LayoutNode[] = before.get(at) ?? [];
    const isShort = (bus: LayoutNode): boolean => new Set(rowsAt(bus)).size === rowsAt(bus).length;
    return [
      ...own.filter((bus) => !isShort(bus)).map((bus) => [bus.id]),
      ...wrap(own.filter(isShort).map((bus) => bus.id)),
      row.map(withLocal),
    ];
  });
}

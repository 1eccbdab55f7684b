import { gridOfRows, type Grid } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { graphTree } from './graphTree.ts';
import type { LayoutGraph } from './layout.ts';
import type { Unit } from './rankUnits.ts';

/** A unit with the ranks that it covers, and its place from left to right. */
interface Item {
  readonly grid: Grid;
  readonly first: number;
  readonly last: number;
  readonly at: number;
}

/** The rows of the page for a view with `positions`, as releases up to 0.3 stored them. Undefined for any other view. */
export function storedRanks(
  graph: LayoutGraph,
  units: readonly Unit[],
  gridOf: (unit: Unit) => Grid,
): Grid[][] | undefined {
  const tree = graphTree(graph);
  const ranked = groupBy(
    graph.nodes.filter(({ rank }) => rank !== undefined),
    ({ id }) => tree.pathTo(id)[0],
  );
  if (ranked.size === 0) return undefined;
  return toRows(
    units.map((unit) => {
      const ranks = unit.nodes.flatMap(({ id }) => ranked.get(id)?.map(({ rank = 0 }) => rank) ?? [0]);
      return {
        grid: gridOf(unit),
        first: Math.min(...ranks),
        last: Math.max(...ranks),
        at: tree.indexOf(unit.nodes[0].id),
      };
    }),
  );
}

/** What is beside a frame that covers several ranks becomes a column. */
function toRows(items: readonly Item[]): Grid[][] {
  const bands: Item[][] = [];
  let bottom = -Infinity;
  for (const item of items.toSorted((a, b) => a.first - b.first)) {
    if (item.first > bottom) bands.push([]);
    bands.at(-1)?.push(item);
    bottom = Math.max(bottom, item.last);
  }
  return bands.map((band) => {
    const tallest = band.reduce((a, b) => (b.last - b.first > a.last - a.first ? b : a));
    if (tallest.first === tallest.last) return band.sort((a, b) => a.at - b.at).map(({ grid }) => grid);
    const beside = (sign: number): Grid =>
      gridOfRows(toRows(band.filter(({ at }) => Math.sign(at - tallest.at) === sign)));
    return [beside(-1), tallest.grid, beside(1)];
  });
}

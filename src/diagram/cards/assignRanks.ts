import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { inRows, topLeftOf } from '../model/readingOrder.ts';
import { MOST_SEPARATE_EDGES, type SharedEdge } from './arrangement.ts';
import { connectBlocks, idOf, type Rankable } from './connectBlocks.ts';
import { sketchLevels } from './sketchLevels.ts';

/**
 * Ranks the blocks of a connected component with `view.positions` so that few edges skip a level. A block goes one level below its lowest user; an unused block goes just
 * above the highest block that it uses. Levels have even ranks, networks odd ranks.
 */
export function assignRanks(
  blocks: readonly Rankable[],
  edges: readonly SharedEdge[],
  isSketch: boolean,
): ReadonlyMap<ElementId, number> {
  const networks = new Set(blocks.filter(({ cards }) => cards[0].role === 'network').map(idOf));
  const ids = blocks.map(idOf).filter((id) => !networks.has(id));
  const attached = groupBy(edges, (edge) => edge.to.blockId);
  const direct = edges.filter(({ from, to }) => !networks.has(from.blockId) && !networks.has(to.blockId));
  const routers = new Set(blocks.filter(({ cards }) => cards[0].icon === 'router').map(idOf));
  // A router goes below the servers of its network, unless it leads to one of their peers.
  const toRouters = [...networks].flatMap((id) => {
    const own = (attached.get(id) ?? []).filter(({ link }) => link.meaning === 'network');
    return own
      .filter(({ from }) => routers.has(from.blockId))
      .flatMap(({ from: to }) =>
        own
          .filter(
            ({ from }) =>
              !routers.has(from.blockId) &&
              !direct.some((one) => one.from.blockId === to.blockId && one.to.blockId === from.blockId),
          )
          .map((edge) => ({ ...edge, to })),
      );
  });
  const downward = [...direct, ...toRouters];
  const levels = new Map<ElementId, number>();
  for (const row of rowsOf(
    blocks.filter((block) => !networks.has(idOf(block))),
    downward,
  )) {
    const own = new Set(row.flatMap((block) => [idOf(block), ...block.regions.map(({ id }) => id)]));
    const first = Math.max(-1, ...levels.values()) + 1;
    const inRow = (isSketch ? sketchLevels : assignLevels)(
      row,
      downward.filter((edge) => own.has(edge.from.blockId)),
    );
    for (const [id, level] of inRow) levels.set(id, first + level);
  }

  const ranks = new Map(ids.map((id) => [id, 2 * (levels.get(id) ?? 0) + 2]));
  const inRegion = groupBy(blocks, (block) => block.regions.at(-1));
  for (const network of blocks.filter((block) => networks.has(idOf(block)))) {
    const [id, region] = [idOf(network), network.regions.at(-1)];
    const beside = (region && inRegion.get(region)?.map(idOf)) ?? [];
    const own = (attached.get(id)?.map((edge) => edge.from.blockId) ?? beside).flatMap((one) =>
      levels.has(one) ? (ranks.get(one) ?? []) : [],
    );
    const [top, lowest] = [Math.min(...own), Math.max(...own)];
    // Lines merge only on their way down.
    const inner = isSketch && edges.length > MOST_SEPARATE_EDGES ? lowest + 1 : top + 1;
    ranks.set(id, own.length === 0 ? 1 : top === lowest ? top - 1 : inner);
  }
  return ranks;
}

/** Blocks connected only by networks keep the rows that the author chose. Blocks without a position join the last row. */
function rowsOf(blocks: readonly Rankable[], edges: readonly SharedEdge[]): Rankable[][] {
  const find = connectBlocks(blocks, edges);
  const parts = [...groupBy(blocks, (block) => find(idOf(block))).values()].map((own) => ({
    own,
    position: topLeftOf(own.flatMap((block) => block.cards)),
  }));
  const rows = inRows(parts);
  const last = [...(rows.at(-1) ?? []), ...parts.filter(({ position }) => !position)];
  return [...rows.slice(0, -1), last].map((row) => {
    const members = new Set(row.flatMap(({ own }) => own));
    return blocks.filter((block) => members.has(block));
  });
}

function assignLevels(blocks: readonly Rankable[], downward: readonly SharedEdge[]): ReadonlyMap<ElementId, number> {
  const order = usersFirst(blocks.map(idOf), downward);
  const position = new Map(order.map((id, at) => [id, at]));
  // In a cycle, the edge that leads back counts as if it were reversed.
  const steps = downward.map(({ from: { blockId: a }, to: { blockId: b } }) =>
    (position.get(a) ?? 0) < (position.get(b) ?? 0) ? { upper: a, lower: b } : { upper: b, lower: a },
  );
  const [above, below] = [groupBy(steps, (step) => step.lower), groupBy(steps, (step) => step.upper)];
  const levels = new Map<ElementId, number>();
  const levelOf = (id: ElementId): number => levels.get(id) ?? 0;
  const storage = new Set(blocks.filter(({ cards }) => cards[0].role === 'storage').map(idOf));
  for (const id of order) {
    const least = storage.has(id) ? 1 : 0;
    levels.set(id, Math.max(least, ...(above.get(id) ?? []).map((step) => levelOf(step.upper) + 1)));
  }
  for (const id of order.toReversed()) {
    const lower = below.get(id);
    if (lower && !above.has(id)) levels.set(id, Math.min(...lower.map((step) => levelOf(step.lower))) - 1);
  }
  // Storage that uses no other block goes in the bottom level, even if it is used directly.
  const bottom = Math.max(0, ...levels.values());
  for (const id of storage) if (!below.has(id)) levels.set(id, bottom);
  return levels;
}

/** A topological order, by depth-first search. */
function usersFirst(ids: readonly ElementId[], edges: readonly SharedEdge[]): ElementId[] {
  const usersOf = groupBy(edges, (edge) => edge.to.blockId);
  const [visited, order] = [new Set<ElementId>(), [] as ElementId[]];
  const visit = (id: ElementId): void => {
    if (visited.has(id)) return;
    visited.add(id);
    for (const edge of usersOf.get(id) ?? []) visit(edge.from.blockId);
    order.push(id);
  };
  ids.forEach(visit);
  return order;
}

import { groupBy } from '#core/model/groupBy.ts';
import { idOf, type Rankable } from './connectBlocks.ts';
import { followLinks } from './followLinks.ts';
import type { SharedEdge } from './arrangement.ts';

type Levels = Map<string, number>;

/** This many boxes side by side can be read on an upright A4 page. */
const PAGE_WIDTH = 5;
/** A card with rows is about this much wider than a box. */
const CARD_WIDTH = 1.25;

/** The level of each block of a sketch, from 0. Links run downward and long rows wrap, except where the author has chosen a row. */
export function sketchLevels(blocks: readonly Rankable[], edges: readonly SharedEdge[]): ReadonlyMap<string, number> {
  // The cards of a top-level box share its position.
  const units = [...groupBy(blocks, ({ cards: [{ position }] }) => JSON.stringify(position)).values()];
  const unitOf = new Map(
    units.flatMap((own) =>
      own.flatMap((block) => [idOf(block), ...block.regions.map(({ id }) => id)]).map((id) => [id, own] as const),
    ),
  );
  const linked = new Set(
    edges
      .map(({ from, to }) => [unitOf.get(from.blockId), unitOf.get(to.blockId)])
      .filter(([a, b]) => a !== b)
      .flat(),
  );
  const pinned = units.flatMap((own) => {
    const { row, keepsRow = false } = own[0].cards[0].position ?? {};
    return row !== undefined && (keepsRow || !linked.has(own)) ? [{ own, row, keepsRow }] : [];
  });
  const levels = followLinks(blocks, edges);
  const levelOf = (block: Rankable): number => levels.get(idOf(block)) ?? 0;
  const beside = new Set(pinned.flatMap(({ own }) => (own.length === 1 && !linked.has(own) ? own : [])));
  wrapLevels(
    blocks.filter((block) => !beside.has(block)),
    levels,
  );
  const fixed = new Set(pinned.flatMap(({ own }) => own));
  const free = blocks.filter((block) => !fixed.has(block)).sort((a, b) => levelOf(a) - levelOf(b));
  for (const { own, row } of pinned) {
    const used = distinct(own.map(levelOf));
    for (const block of own) levels.set(idOf(block), row + used.indexOf(levelOf(block)));
  }
  if (pinned.some(({ keepsRow }) => keepsRow)) followPinned(free.map(idOf), edges, levels);
  const used = distinct([...levels.values()]);
  return new Map([...levels].map(([id, level]) => [id, used.indexOf(level)]));
}

function distinct(numbers: readonly number[]): number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Puts each block without a chosen row below its users, or else above what it uses. `ids` are in order from the top. */
function followPinned(ids: readonly string[], edges: readonly SharedEdge[], levels: Levels): void {
  const others = edges.filter(({ from, to }) => from.blockId !== to.blockId);
  const [into, outOf] = [groupBy(others, (edge) => edge.to.blockId), groupBy(others, (edge) => edge.from.blockId)];
  const open = new Set(ids);
  const placed = (id: string): number[] => (open.has(id) ? [] : [levels.get(id) ?? []].flat());
  for (const id of ids) {
    const above = (into.get(id) ?? []).flatMap(({ from }) => placed(from.blockId));
    if (above.length === 0) continue;
    levels.set(id, Math.max(...above) + 1);
    open.delete(id);
  }
  for (const id of [...open].reverse()) {
    const below = (outOf.get(id) ?? []).flatMap(({ to }) => placed(to.blockId));
    if (below.length > 0) levels.set(id, Math.min(...below) - 1);
    open.delete(id);
  }
}

/** Splits each level that is too wide into rows of similar width. The limit grows with the diagram, so that a large one is not a narrow strip. */
function wrapLevels(blocks: readonly Rankable[], levels: Levels): void {
  const limit = Math.max(PAGE_WIDTH, Math.sqrt(2 * widthOf(blocks)));
  const byLevel = groupBy(inRegionOrder(blocks, 0), (block) => levels.get(idOf(block)) ?? 0);
  let next = 0;
  for (const [, own] of [...byLevel].sort(([a], [b]) => a - b)) {
    const share = widthOf(own) / Math.ceil(widthOf(own) / limit);
    // The blocks of a region stay in one row if they fit.
    const runs = [...groupBy(own, (block) => block.regions.at(-1) ?? block).values()].flatMap((run): Rankable[][] =>
      widthOf(run) <= limit ? [[...run]] : run.map((block) => [block]),
    );
    let width = 0;
    for (const run of runs) {
      if (width > 0 && (width >= share || width + widthOf(run) > limit)) [next, width] = [next + 1, 0];
      width += widthOf(run);
      for (const block of run) levels.set(idOf(block), next);
    }
    next += 1;
  }
}

function widthOf(blocks: readonly Rankable[]): number {
  return blocks.flatMap(({ cards }) => cards).reduce((sum, { rows }) => sum + (rows.length > 0 ? CARD_WIDTH : 1), 0);
}

/** The blocks in their order, with those of one region together. */
function inRegionOrder(blocks: readonly Rankable[], depth: number): Rankable[] {
  return [...groupBy(blocks, (block) => block.regions[depth] ?? block).values()].flatMap((own) =>
    own.length === 1 ? own : inRegionOrder(own, depth + 1),
  );
}

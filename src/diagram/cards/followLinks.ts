import { groupBy } from '#core/model/groupBy.ts';
import { idOf, type Rankable } from './connectBlocks.ts';
import type { SharedEdge } from './arrangement.ts';

/** A block, or the top or the bottom of a region. */
interface Level {
  tier: number;
  /** What must be lower, and by how many tiers at least. */
  readonly below: { readonly level: Level; readonly distance: number }[];
  /** The number of edges that end here, and that start here. */
  incoming: number;
  outgoing: number;
}

/**
 * Assigns tiers so that edges run downward. An edge to a region is above all its content, and an edge from it is below. An edge that would close a
 * cycle is ignored; plain arrows give way first.
 */
export function followLinks(blocks: readonly Rankable[], edges: readonly SharedEdge[]): Map<string, number> {
  const levels = new Map<string, Level>();
  const levelOf = (key: string): Level => {
    const level = levels.get(key) ?? { tier: 0, below: [], incoming: 0, outgoing: 0 };
    levels.set(key, level);
    return level;
  };
  const ids = new Set(blocks.map(idOf));
  const sideOf = (id: string, side: 'top' | 'bottom'): Level => levelOf(ids.has(id) ? id : `${id} ${side}`);
  for (const block of blocks) {
    const level = levelOf(idOf(block));
    for (const { id } of block.regions) {
      sideOf(id, 'top').below.push({ level, distance: 0 });
      level.below.push({ level: sideOf(id, 'bottom'), distance: 0 });
    }
  }
  const isPlain = ({ link }: SharedEdge): number => Number(link.meaning === 'plain');
  for (const { from, to } of edges.toSorted((a, b) => isPlain(a) - isPlain(b))) {
    const [upper, lower] = [sideOf(from.blockId, 'bottom'), sideOf(to.blockId, 'top')];
    if (reaches(lower, upper)) continue;
    upper.below.push({ level: lower, distance: 1 });
    upper.outgoing += 1;
    lower.incoming += 1;
  }
  const order = lowestFirst([...levels.values()]);
  for (const upper of order.toReversed()) {
    for (const { level, distance } of upper.below) level.tier = Math.max(level.tier, upper.tier + distance);
  }
  // Edges get shorter if a block with more outgoing than incoming edges goes as low as it can.
  const own = new Set(blocks.map((block) => levelOf(idOf(block))));
  for (const one of order) {
    const lowest = Math.min(...one.below.map(({ level, distance }) => level.tier - distance));
    const sinks = one.incoming === 0 || one.outgoing > one.incoming;
    if (!own.has(one) || (sinks && Number.isFinite(lowest))) one.tier = lowest;
  }
  return besideLinked(blocks, (block) => levelOf(idOf(block)));
}

function reaches(start: Level, goal: Level): boolean {
  const found = new Set([start]);
  // The loop also visits the levels that it adds.
  for (const { below } of found) for (const { level } of below) found.add(level);
  return found.has(goal);
}

function lowestFirst(levels: readonly Level[]): Level[] {
  const [visited, order] = [new Set<Level>(), [] as Level[]];
  const visit = (one: Level): void => {
    if (visited.has(one)) return;
    visited.add(one);
    for (const { level } of one.below) visit(level);
    order.push(one);
  };
  levels.forEach(visit);
  return order;
}

/** The tiers by id. A block without edges goes beside the highest linked block of its region, so that it does not stretch the region. */
function besideLinked(blocks: readonly Rankable[], levelOf: (block: Rankable) => Level): Map<string, number> {
  const isLinked = (block: Rankable): boolean => levelOf(block).incoming + levelOf(block).outgoing > 0;
  const linkedIn = groupBy(
    blocks.filter(isLinked).flatMap((block) => block.regions.map((region) => ({ region, tier: levelOf(block).tier }))),
    (one) => one.region,
  );
  return new Map(
    blocks.map((block) => {
      const others = isLinked(block) ? undefined : block.regions.map((one) => linkedIn.get(one)).findLast(Boolean);
      return [idOf(block), Math.max(levelOf(block).tier, others ? Math.min(...others.map(({ tier }) => tier)) : 0)];
    }),
  );
}

import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { Block, SharedEdge } from './arrangement.ts';

/** What the ranking needs to know about a block. */
export type Rankable = Pick<Block, 'cards' | 'regions'>;

export function idOf({ cards }: Rankable): string {
  return cards[0].elementId;
}

/**
 * Finds the connected components, and returns the function that names the component of a block or region. Edges and regions connect blocks. So does a
 * row of the diagram in which the author has put a box beside a linked one.
 */
export function connectBlocks(blocks: readonly Rankable[], edges: readonly SharedEdge[]): (id: string) => string {
  const { join, find } = createDisjointSets();
  for (const { from, to } of edges) join(from.blockId, to.blockId);
  const placed = blocks.flatMap(({ cards: [{ elementId, position }] }) =>
    position ? [{ elementId, ...position }] : [],
  );
  const shared = new Map(placed.filter(({ row }) => row !== undefined).map(({ y, elementId }) => [y, elementId]));
  for (const { y, elementId } of placed) join(shared.get(y) ?? elementId, elementId);
  for (const block of blocks) for (const { id } of block.regions) join(id, idOf(block));
  return find;
}

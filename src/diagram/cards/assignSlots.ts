import { groupBy } from '#core/model/groupBy.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';
import { SECTIONS } from '../model/cardParts.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';

/** The card rows that are drawn at the same height in a block, indexed by card. */
export type Slot = readonly (Row | undefined)[];

/** Aligns the rows of a block's cards. Rows of the same element, and linked rows, are drawn at the same height (slot). */
export function assignSlots({
  cards,
  links,
}: {
  readonly cards: readonly Card[];
  readonly links: readonly Link[];
}): Slot[] {
  const { join, find } = createDisjointSets();
  for (const { from, to } of links) if (from.rowId !== undefined && to.rowId !== undefined) join(from.rowId, to.rowId);
  const entries = cards.flatMap((card, column) => card.rows.map((row, position) => ({ row, column, position })));
  return SECTIONS.flatMap((section) => {
    const slots: (Row | undefined)[][] = [];
    const own = entries.filter(({ row }) => row.section === section);
    // Sort the rows by their depth within their card, which preserves each card's row order as far as possible.
    const firstOf = new Map(own.map(({ column, position }) => [column, position] as const).reverse());
    const depthOf = (entry: (typeof own)[number]): number => entry.position - (firstOf.get(entry.column) ?? 0);
    const groups = groupBy(
      own.toSorted((a, b) => depthOf(a) - depthOf(b)),
      ({ row }) => find(row.slotKey),
    );
    const deepest = (group: readonly (typeof own)[number][]): number => Math.max(...group.map(depthOf));
    for (const group of [...groups.values()].sort((a, b) => deepest(a) - deepest(b))) {
      // Two linked rows of one card cannot share a slot.
      for (let rest = [...group]; rest.length > 0;) {
        const taken = [...groupBy(rest, (entry) => entry.column).values()].map(([first]) => first);
        let slot = slots.find((one) => taken.every(({ column }) => one[column] === undefined));
        if (!slot) slots.push((slot = cards.map(() => undefined)));
        for (const { row, column } of taken) slot[column] = row;
        rest = rest.filter((entry) => !taken.includes(entry));
      }
    }
    return slots;
  });
}

import { createKeyedCache } from '#core/keyedCache.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Card, ResolvedCards } from '../model/cardDiagram.ts';
import { compareSortKeys } from '../model/sortKey.ts';

/** The cards of one independent group, without the cards of shared elements. */
export interface OwnCards extends ResolvedCards {
  /** The shared elements that the group's cards show: their locations and plain frames, and the failure domains in their rows. */
  readonly sharedIds: readonly ElementId[];
}

export function withoutShared({ cards, frames, links }: ResolvedCards, isShared: (id: ElementId) => boolean): OwnCards {
  const own = cards.filter((card) => !isShared(card.elementId));
  const shown = own.flatMap((card) => [
    ...card.enclosureIds,
    ...card.rows.map((row) => row.elementId).filter(isShared),
  ]);
  return {
    cards: own,
    frames: frames.filter((frame) => !isShared(frame.elementId)),
    // Plain lines can leave the group, and are resolved after the groups are joined.
    links: links.filter(
      ({ meaning, elementId }) => meaning !== 'plain' && (meaning !== 'network' || !isShared(elementId)),
    ),
    sharedIds: [...new Set(shown)],
  };
}

const renamed = createKeyedCache<Card, Card>();

/** Joins the cards of all groups. Cards of an unchanged group stay the same objects, so that later steps can cache by identity. */
export function joinCards(shared: ResolvedCards, groups: readonly OwnCards[]): ResolvedCards {
  // Only one row in a diagram has the plain id of its element.
  const taken = new Set(shared.cards.flatMap((card) => card.rows.map((row) => row.id)));
  const own = groups.flatMap(({ cards, sharedIds }) => {
    const repeated = sharedIds.filter((id) => taken.has(id));
    for (const id of sharedIds) taken.add(id);
    return repeated.length === 0 ? cards : cards.map((card) => withOwnRowIds(card, repeated));
  });
  return {
    cards: [...shared.cards, ...own].sort((a, b) => compareSortKeys(a.sortKey, b.sortKey)),
    frames: [shared, ...groups].flatMap(({ frames }) => frames),
    links: [shared, ...groups].flatMap(({ links }) => links),
  };
}

function withOwnRowIds(card: Card, ids: readonly ElementId[]): Card {
  return renamed(card, ids, () => ({
    ...card,
    rows: card.rows.map((row) => (ids.includes(row.id) ? { ...row, id: `${row.id}~${card.elementId}` } : row)),
  }));
}

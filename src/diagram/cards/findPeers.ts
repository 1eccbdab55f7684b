import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isRelation, type Card, type CardDiagram, type Link } from '../model/cardDiagram.ts';
import type { Outline } from './arrangement.ts';
import { collapseClients } from './collapseClients.ts';
import { createRegionFinder, isSketch } from './findRegions.ts';

/** Cards that are drawn side by side. */
export interface Peers {
  readonly cards: readonly [Card, ...Card[]];
  /** True for servers outside any cluster that use remote storage. */
  readonly isClients: boolean;
  readonly regions: readonly Outline[];
}

/**
 * Groups cards that are drawn side by side: cluster or pool members, replication partners, and consecutive servers linked to the same cards. A
 * shared network alone does not override stored positions, and a server with a relation stays on its own.
 */
export function findPeers(diagram: CardDiagram): Peers[] {
  const { cards, frames, links, clients } = diagram;
  const regionsOf = createRegionFinder(diagram);
  const { join, find } = createDisjointSets();
  const bound = new Set<ElementId>();
  const bind = (ids: readonly ElementId[]): void => {
    for (const id of ids) {
      bound.add(id);
      join(ids[0] ?? id, id);
    }
  };
  for (const frame of frames) bind(frame.memberIds);
  for (const { meaning, from, to } of links) {
    const isBetweenRows = from.rowId !== undefined && to.rowId !== undefined;
    if (meaning === 'replication' || (meaning === 'vote' && isBetweenRows)) bind([from.cardId, to.cardId]);
  }

  const linksFrom = groupBy(links, (link) => link.from.cardId);
  const linksOf = (card: Card): readonly Link[] => linksFrom.get(card.elementId) ?? [];
  const targets = new Set(links.map((link) => link.to.cardId));
  const related = new Set(links.filter(isRelation).flatMap(({ from, to }) => [from.cardId, to.cardId]));
  const singles = cards.filter(({ role, elementId: id }) => role === 'server' && !bound.has(id) && !related.has(id));
  const hasSketch = isSketch(diagram);
  const placeOf = (card: Card): string =>
    `${card.position?.row ?? ''} ${hasSketch ? regionsOf([card]).at(-1)?.id : ''}`;
  const signatureOf = (card: Card): string =>
    [...new Set(linksOf(card).map(({ meaning, to }) => `${meaning} ${to.cardId}`))].sort().join('\n');
  const parts = createDisjointSets();
  for (const id of bound) parts.join(find(id), id);
  for (const { from, to } of links) parts.join(from.cardId, to.cardId);
  for (const connected of groupBy(singles, (card) => parts.find(card.elementId)).values()) {
    const signatures = connected.map(signatureOf);
    connected.forEach((card, at) => {
      const previous = connected[at - 1];
      const isAlike = signatures[at] !== '' && signatures[at] === signatures[at - 1];
      const isPlacedAlone = card.position !== undefined && linksOf(card).every(({ meaning }) => meaning === 'network');
      if (
        previous &&
        isAlike &&
        !isPlacedAlone &&
        placeOf(previous) === placeOf(card) &&
        !targets.has(card.elementId) &&
        !targets.has(previous.elementId)
      ) {
        join(previous.elementId, card.elementId);
      }
    });
  }

  return [...groupBy(cards, (card) => find(card.elementId)).values()].map((group): Peers => {
    const [first] = group;
    const isClients =
      first.role === 'server' &&
      !bound.has(first.elementId) &&
      !targets.has(first.elementId) &&
      linksOf(first).some(({ meaning }) => meaning === 'use' || meaning === 'path');
    return {
      cards: isClients ? collapseClients(group, clients, linksOf) : group,
      isClients,
      regions: regionsOf(group),
    };
  });
}

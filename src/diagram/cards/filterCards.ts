import type { ElementId } from '#core/model/element.ts';
import type { Card, CardDiagram, LinkEnd } from '../model/cardDiagram.ts';

/** Reduces a diagram to some elements: their cards and rows, the cards in their frames, the ends of their links, and the links among those. */
export function filterCards(diagram: CardDiagram, wanted: ReadonlySet<ElementId>): CardDiagram {
  const isWanted = (part: { readonly elementId: ElementId; readonly alsoIds: readonly ElementId[] }): boolean =>
    [part.elementId, ...part.alsoIds].some((id) => wanted.has(id));
  // What an element depends on is not a part of it.
  const ends = diagram.links
    .filter((link) => isWanted(link) && link.meaning !== 'dependency')
    .flatMap((link) => [link.from, link.to]);
  const [endCards, endRows] = [new Set(ends.map((end) => end.cardId)), new Set(ends.map((end) => end.rowId))];
  // A link that ends at a frame needs the cards in it.
  const framed = new Set([...wanted, ...endCards]);
  const members = new Set(diagram.frames.flatMap((frame) => (framed.has(frame.elementId) ? frame.memberIds : [])));
  const cards = diagram.cards.flatMap((card): Card[] => {
    if (isWanted(card) || members.has(card.elementId) || card.enclosureIds.some((id) => framed.has(id))) return [card];
    const rows = card.rows.filter((row) => isWanted(row) || endRows.has(row.id));
    return rows.length > 0 || endCards.has(card.elementId) ? [{ ...card, rows }] : [];
  });
  const kept = new Set(
    cards.flatMap((card) => [card.elementId, ...card.enclosureIds, ...card.rows.map((row) => row.id)]),
  );
  const frames = diagram.frames.filter(({ elementId, memberIds }) =>
    [elementId, ...memberIds].some((id) => kept.has(id)),
  );
  for (const { elementId } of frames) kept.add(elementId);
  const isKept = ({ cardId, rowId }: LinkEnd): boolean => kept.has(rowId ?? cardId);
  return {
    ...diagram,
    cards,
    frames,
    links: diagram.links.filter((link) => isKept(link.from) && isKept(link.to)),
  };
}

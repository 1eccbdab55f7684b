import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { filterCards } from '#diagram/cards/filterCards.ts';
import { elementsIn } from '#diagram/model/cardDiagram.ts';
import type { Diagram, DiagramNote } from '#diagram/model/diagram.ts';
import { partsRepresenting } from '#diagram/model/partsRepresenting.ts';
import { filterDiagram } from '#diagram/model/filterDiagram.ts';

/** The part of a diagram that is about some elements, with only their notes. Undefined if none of them is drawn. */
export function drawPart(whole: Diagram, index: DesignIndex, ids: readonly ElementId[]): Diagram | undefined {
  const inDocs = ({ groups, boxes, arrows }: Diagram): ReadonlySet<ElementId> =>
    new Set([...groups, ...boxes, ...arrows].map((part) => part.elementId));
  const part = filterDiagram(whole, partsRepresenting(inDocs(whole), index, ids));
  const cards = filterCards(whole.cards, partsRepresenting(elementsIn(whole.cards), index, ids));
  if (!part && cards.cards.length === 0) return undefined;
  const docs = part ?? emptyPart(whole);
  const [keptInDocs, keptInCards] = [inDocs(docs), elementsIn(cards)];
  const notes = whole.notes.flatMap(({ docsAnchorId = '', cardAnchorId = '', ...note }): DiagramNote[] => {
    const anchors = {
      ...(keptInDocs.has(docsAnchorId) && { docsAnchorId }),
      ...(keptInCards.has(cardAnchorId) && { cardAnchorId }),
    };
    return Object.keys(anchors).length === 0 ? [] : [{ ...note, ...anchors }];
  });
  return { ...docs, cards, notes };
}

/** The part of a diagram that shows nothing. */
export function emptyPart(whole: Diagram): Diagram {
  const cards = { ...whole.cards, cards: [], frames: [], links: [] };
  return { ...whole, groups: [], boxes: [], arrows: [], cards, notes: [] };
}

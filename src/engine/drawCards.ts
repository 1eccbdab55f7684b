import { ancestorsOf } from '../core/model/ancestorsOf.ts';
import type { Position } from '../core/model/design.ts';
import type { DesignIndex } from '../core/model/designIndex.ts';
import type { ElementId } from '../core/model/element.ts';
import type { Finding } from '../core/rules/rule.ts';
import { resolveCards, type CardSources } from '../diagram/cards/resolveCards.ts';
import { elementsIn, type Card, type CardDiagram, type Frame } from '../diagram/model/cardDiagram.ts';
import { placeFindings } from './placeFindings.ts';

/** The diagram in the workbench style, with its cards in the author's order. */
export function drawCards(sources: CardSources, index: DesignIndex, findings: readonly Finding[]): CardDiagram {
  const resolved = resolveCards(sources);
  return {
    ...resolved,
    cards: inCanvasOrder(resolved.cards, resolved.frames, index),
    findings: placeFindings(findings, index, elementsIn(resolved)),
    clients: index.design.view.clients ?? 'automatic',
  };
}

/** Cards follow their boxes on the canvas from left to right, if the author has placed those, and else the design's order. */
function inCanvasOrder(cards: readonly Card[], frames: readonly Frame[], index: DesignIndex): Card[] {
  const positions = new Map(Object.entries(index.design.view.positions ?? {}));
  const groups = new Map(frames.flatMap((frame) => frame.memberIds.map((id) => [id, frame.elementId] as const)));
  const positionOf = (id: ElementId): Position | undefined =>
    [groups.get(id), id]
      .flatMap((one) => (one === undefined ? [] : ancestorsOf(index, one).toReversed()))
      .map((element) => positions.get(element.id))
      .find((position) => position !== undefined);
  const far = Number.MAX_SAFE_INTEGER;
  return cards
    .map((card) => ({ card, x: far, y: far, ...(positions.size > 0 && positionOf(card.elementId)) }))
    .sort((a, b) => a.x - b.x || a.y - b.y || a.card.order - b.card.order)
    .map(({ card }) => card);
}

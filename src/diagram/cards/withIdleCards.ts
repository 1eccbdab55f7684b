import type { RowState } from '../model/cardParts.ts';
import type { Row, Card, ResolvedCards } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';

const STANDBY: RowState = { word: 'standby', tone: 'standby' };

/** Draws the cards and rows of a standby as idle. Their failures still show. */
export function withIdleCards(resolved: ResolvedCards, status: Diagram['status']): ResolvedCards {
  const isIdle = ({ elementId }: Card | Row): boolean => status.get(elementId)?.isIdle === true;
  const cards = resolved.cards.map((card): Card => {
    if (!isIdle(card) && !card.rows.some(isIdle)) return card;
    const rows = card.rows.map((row) =>
      row.state.tone === 'active' && (isIdle(card) || isIdle(row)) ? { ...row, state: STANDBY } : row,
    );
    return { ...card, rows, ...(isIdle(card) && card.state === 'active' && { state: 'passive' }) };
  });
  return { ...resolved, cards };
}

import type { Card, Link, ResolvedCards, Row } from '../model/cardDiagram.ts';

/** Reduces each card to its title and one row that names its services. Links then end at cards. */
export function compactCards({ cards, frames, links }: ResolvedCards): ResolvedCards {
  return { cards: cards.map(compactCard), frames, links: links.map(betweenCards) };
}

function compactCard(card: Card): Card {
  if ((card.rows.length === 0 && card.role !== 'server') || card.role === 'network') return card;
  const services = card.rows.filter((row) => row.icon === 'service');
  const running = services.filter((row) => !row.isStandby);
  const hidden = card.rows.filter((row) => !row.isStandby && !services.includes(row));
  return {
    ...card,
    isNarrow: true,
    alsoIds: [...card.alsoIds, ...hidden.flatMap((row) => [row.elementId, ...row.alsoIds])],
    rows: inOneRow(running.length > 0 ? running : services),
  };
}

/** The row has the state of the first service that does not work. */
function inOneRow(rows: readonly Row[]): Row[] {
  const [first, ...others] = rows;
  if (!first) return [];
  const bad = rows.filter(({ state }) => state.tone === 'bad');
  const names = (some: readonly Row[]): string => some.map((row) => row.label).join(', ');
  return [
    {
      ...first,
      isNarrow: true,
      alsoIds: [...first.alsoIds, ...others.flatMap((row) => [row.elementId, ...row.alsoIds])],
      label: names(rows),
      details: bad.length > 0 && bad.length < rows.length ? [`affected: ${names(bad)}`] : [],
      state: (bad[0] ?? first).state,
    },
  ];
}

function betweenCards(link: Link): Link {
  const label = link.meaning === 'replication' ? link.label.slice(0, 1) : link.label;
  return { ...link, from: { cardId: link.from.cardId }, to: { cardId: link.to.cardId }, label };
}

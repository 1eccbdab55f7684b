import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Card, CardDiagram, Link, Row } from '../model/cardDiagram.ts';

/**
 * Draws an iSCSI fabric once: the network is a row on its switch, and the cables represent the links to it. A network keeps its own line if it has anything
 * that the switches do not show, such as a server without a path.
 */
export function mergeFabrics(diagram: CardDiagram): CardDiagram {
  const { cards, links } = diagram;
  const networkOf = new Map(cards.flatMap(({ elementId, networkId }) => (networkId ? [[elementId, networkId]] : [])));
  if (networkOf.size === 0) return diagram;
  const keyOf = ({ from, to, isCable }: Link): string =>
    `${from.cardId} ${(isCable && networkOf.get(to.cardId)) || to.cardId}`;
  const cables = new Set(links.filter(({ isCable }) => isCable).map(keyOf));
  const [carried, needed] = [groupBy(cards, ({ networkId }) => networkId), new Set<ElementId>()];
  for (const link of links) {
    if (link.meaning !== 'network' || link.label.length > 0 || !cables.has(keyOf(link)))
      needed.add(link.from.cardId).add(link.to.cardId);
  }
  const merged = new Map(
    cards
      .filter(({ elementId, rows }) => carried.has(elementId) && !needed.has(elementId) && rows.length === 0)
      .map((network) => [network.elementId, network]),
  );
  const doubled = groupBy(
    links.filter(({ to }) => merged.has(to.cardId)),
    keyOf,
  );
  return {
    ...diagram,
    cards: cards
      .filter(({ elementId }) => !merged.has(elementId))
      .map((card) => {
        const network = merged.get(card.networkId ?? '');
        return network ? withNetwork(card, network, carried.get(card.networkId)?.[0] === card) : card;
      }),
    links: links
      .filter(({ to }) => !merged.has(to.cardId))
      .map((link) => {
        const ids = doubled.get(keyOf(link))?.map(({ elementId }) => elementId);
        return ids ? { ...link, alsoIds: [...link.alsoIds, ...ids] } : link;
      }),
  };
}

/** Only the row on the first switch has the plain id of the network. */
function withNetwork(card: Card, network: Card, isFirst: boolean): Card {
  const { elementId, alsoIds, icon, symbol, tint, title: label, subtitles: details, color, state } = network;
  const row: Row = {
    id: isFirst ? elementId : `${elementId}~${card.elementId}`,
    elementId,
    alsoIds,
    slotKey: elementId,
    section: 'fact',
    icon,
    symbol,
    tint,
    label,
    details,
    state: state === undefined ? { word: '', tone: 'plain' } : { word: state, tone: 'bad' },
    isStandby: false,
    isGroup: false,
    color,
  };
  return { ...card, rows: [row, ...card.rows] };
}

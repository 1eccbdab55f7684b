import type { Block, LocalBus } from '../cards/arrangement.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';

/**
 * Turns the networks of a block into straight lines between the address rows of neighboring cards. Graphviz cannot draw
 * several buses below the cards without crossings. A network that skips a card stays a bus.
 */
export function chainNetworks(block: Block): Block {
  const columnOf = new Map(block.cards.map((card, column) => [card.elementId, column]));
  const isChain = ({ links }: LocalBus): boolean => {
    const columns = links.map((link) => columnOf.get(link.from.cardId) ?? 0);
    return Math.max(...columns) - Math.min(...columns) === columns.length - 1;
  };
  const chains = block.buses.filter(isChain);
  const addRows = (card: Card): Card => {
    const missing = chains.filter((bus) => linkOf(card, bus) && !addressRow(card, bus));
    return { ...card, rows: [...card.rows, ...missing.map((bus) => networkRow(card, bus))] };
  };
  const lines = chains.flatMap((bus) => {
    const ends = block.cards.flatMap((card) => {
      const link = linkOf(card, bus);
      const row = addressRow(card, bus) ?? networkRow(card, bus);
      return link ? [{ link, end: { cardId: card.elementId, rowId: row.id } }] : [];
    });
    return ends.slice(1).map(({ link, end }, at): Link => {
      const left = ends[at] ?? { link, end };
      const isInterrupted = link.isInterrupted || left.link.isInterrupted;
      // The first line also stands for the link of the first card.
      const own = at === 0 ? [left.link, link] : [link];
      const label = [networkText(bus.network), ...own.flatMap((one) => one.label)];
      const originalLabel = label.length > 1 ? label.slice(0, 1) : undefined;
      return { ...link, from: left.end, to: end, label, originalLabel, tint: link.tint ?? own[0]?.tint, isInterrupted };
    });
  });
  const [first, ...others] = block.cards;
  return {
    ...block,
    cards: [addRows(first), ...others.map(addRows)],
    links: [...block.links, ...lines],
    buses: block.buses.filter((bus) => !chains.includes(bus)),
  };
}

/** The name of a network with its subnet, its switches and its state. */
export function networkText({ title, subtitles, rows, state }: Card): string {
  const switches = rows.map((row) => `via ${row.label}`);
  return [title, ...subtitles, ...switches, ...(state === undefined ? [] : [state])].join(' · ');
}

function linkOf(card: Card, { links }: LocalBus): Link | undefined {
  return links.find((link) => link.from.cardId === card.elementId);
}

function addressRow(card: Card, bus: LocalBus): Row | undefined {
  const id = linkOf(card, bus)?.elementId;
  return card.rows.find((row) => row.icon === 'network' && row.elementId === id);
}

/** The row at which a line ends while the address is hidden or empty. */
function networkRow(card: Card, { network }: LocalBus): Row {
  const id = `${network.elementId}~${card.elementId}`;
  return {
    id,
    elementId: network.elementId,
    alsoIds: [],
    slotKey: id,
    section: 'fact',
    icon: 'network',
    label: network.title,
    details: ['network'],
    state: { word: '', tone: 'plain' },
    isStandby: false,
    isGroup: false,
    color: network.color,
  };
}

import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { areTogether, filterGrid } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isRelation, type Card, type CardDiagram, type Frame, type Link, type LinkEnd } from '../model/cardDiagram.ts';
import { inReadingOrder, topLeftOf } from '../model/readingOrder.ts';
import type { Arrangement, Block, EdgeEnd, LocalBus, SharedEdge } from './arrangement.ts';
import { assignRanks } from './assignRanks.ts';
import { connectBlocks } from './connectBlocks.ts';
import { findPeers, type Peers } from './findPeers.ts';
import { isSketch } from './findRegions.ts';
import { createSpanFinder } from './frameSpans.ts';
import { mergeFabrics } from './mergeFabrics.ts';
import { mergeLinks, mergeIntoSharedEdges } from './mergeLinks.ts';

/** Groups the cards into blocks and tiers, and reduces the links to the drawn edges. One result per connected component, in reading order. */
export const arrangeCards: (diagram: CardDiagram) => readonly Arrangement[] = memoize((diagram) =>
  arrange(mergeFabrics(diagram)),
);

function arrange(diagram: CardDiagram): Arrangement[] {
  const all = findPeers(diagram);
  const peersOf = new Map(all.flatMap((peers) => peers.cards.map((card) => [card.elementId, peers] as const)));
  const frameEnds = findFrameEnds(diagram.frames, all);
  // Collapsed clients use the links of the card that represents them.
  const isDrawn = ({ cardId }: LinkEnd): boolean => peersOf.has(cardId) || frameEnds.has(cardId);
  const links = withoutImpliedUses(
    diagram.links.filter((link) => isDrawn(link.from) && isDrawn(link.to)),
    diagram.cards,
  );
  const blockIdOf = (cardId: ElementId): ElementId => peersOf.get(cardId)?.cards[0].elementId ?? cardId;
  const buses = findLocalBuses(all, links, blockIdOf);
  const local = new Set([...buses.values()].flat().map((bus) => bus.network.elementId));
  const isInner = (link: Link): boolean =>
    !isRelation(link) && blockIdOf(link.from.cardId) === blockIdOf(link.to.cardId);
  const inner = groupBy(
    links.filter((link) => isInner(link) && link.meaning !== 'use'),
    (link) => blockIdOf(link.from.cardId),
  );
  const canOutline = createOutlineTest(diagram, all);
  const shared = mergeIntoSharedEdges(
    links.filter((link) => !isInner(link) && !local.has(link.to.cardId)),
    (cardId) => {
      const own = peersOf.get(cardId);
      return own && !canOutline(own, buses.get(cardId) ?? []) ? Infinity : (own?.cards.length ?? 0);
    },
    (id) => frameEnds.get(id) ?? { blockId: blockIdOf(id), cardId: id },
  );
  const peers = all.filter(({ cards }) => !local.has(cards[0].elementId));
  const find = connectBlocks(peers, shared);
  const sharedIn = groupBy(shared, (edge) => find(edge.from.blockId));
  const framed = new Set(
    shared.flatMap(({ from, to }) => [from, to]).flatMap((end) => (end.cardId === undefined ? [end.blockId] : [])),
  );
  const findSpans = createSpanFinder(
    diagram.frames,
    peers.flatMap(({ regions }) => regions.map(({ id }) => id)),
  );
  const stacked = new Set(diagram.frames.flatMap((frame) => (frame.isStacked ? frame.memberIds : [])));
  const unranked = peers.map(({ cards, isClients, regions }): Omit<Block, 'rank'> => {
    const id = cards[0].elementId;
    const ownLinks = groupBy(inner.get(id) ?? [], ({ from, to, label }) => JSON.stringify([from, to, label]));
    return {
      id,
      cards,
      regions,
      spans: findSpans(cards, framed.has(id) ? (isClients ? 'Clients' : '') : undefined, regions),
      links: [...ownLinks.values()].map(mergeLinks),
      buses: buses.get(id) ?? [],
      isStacked: cards.length > 1 && cards.some((card) => stacked.has(card.elementId)),
    };
  });
  const hasSketch = isSketch(diagram);
  return inReadingOrder(
    [...groupBy(unranked, (block) => find(block.id))].map(([id, own]) =>
      toPart(own, sharedIn.get(id) ?? [], hasSketch),
    ),
  );
}

/**
 * Tests whether one outline can surround some peers that have no frame. It cannot if the author has put something else between them, or if it would
 * divide a rack that they share with another card.
 */
function createOutlineTest(
  { grid, cards, frames }: CardDiagram,
  all: readonly Peers[],
): (peers: Peers, buses: readonly LocalBus[]) => boolean {
  const shown = frames.filter(({ isHidden }) => !isHidden);
  const drawn = new Set([...cards, ...shown].map(({ elementId }) => elementId));
  const [placed, framed] = [
    grid && filterGrid(grid, (id) => drawn.has(id)),
    new Set(shown.flatMap(({ memberIds }) => memberIds)),
  ];
  const whole = new Set(all.flatMap(({ regions }) => regions.map(({ id }) => id)));
  const unframed = new Set(frames.flatMap(({ isUnwanted, memberIds }) => (isUnwanted ? memberIds : [])));
  return ({ cards: peers, regions }, buses) => {
    if (peers.some(({ elementId }) => unframed.has(elementId))) return false;
    if (peers.every(({ elementId }) => framed.has(elementId))) return true;
    if (peers.some(({ enclosureIds }) => whole.has(enclosureIds[regions.length] ?? ''))) return false;
    return (
      placed === undefined ||
      areTogether(
        placed,
        new Set(
          [...peers, ...buses.map(({ network }) => network)].flatMap((card) => [card.elementId, ...card.enclosureIds]),
        ),
      )
    );
  };
}

function toPart(own: readonly Omit<Block, 'rank'>[], shared: readonly SharedEdge[], hasSketch: boolean): Arrangement {
  const content = {
    cards: own.flatMap((block) => block.cards),
    frames: own.flatMap((block) => block.spans.flatMap((span) => span.frame ?? [])),
    links: shared.map((edge) => edge.link),
  };
  const isSketched = (hasSketch && own.some((block) => block.regions.length > 0)) || isSketch(content);
  const position = topLeftOf(own.flatMap((block) => [...block.cards, ...block.buses.map((bus) => bus.network)]));
  const ranks = position && assignRanks(own, shared, isSketched);
  const blocks = own.map((block): Block => ({ ...block, rank: ranks?.get(block.id) ?? 0 }));
  return {
    blocks,
    edges: shared,
    position,
  };
}

/** Where an edge to each frame ends: at its region, at the outline of the block that it fills, or else at its first card. */
function findFrameEnds(frames: readonly Frame[], all: readonly Peers[]): ReadonlyMap<ElementId, EdgeEnd> {
  const ends = new Map<ElementId, EdgeEnd>();
  const owners = groupBy(
    frames.flatMap(({ elementId, memberIds }) => memberIds.map((memberId) => ({ elementId, memberId }))),
    (one) => one.memberId,
  );
  for (const { cards } of all) {
    const held = cards.flatMap(({ elementId: cardId, enclosureIds }) =>
      [...enclosureIds, ...(owners.get(cardId) ?? []).map((one) => one.elementId)].map((id) => ({ id, cardId })),
    );
    for (const [id, own] of groupBy(held, (one) => one.id)) {
      ends.set(id, { blockId: cards[0].elementId, cardId: own.length < cards.length ? own[0].cardId : undefined });
    }
  }
  for (const { id } of all.flatMap(({ regions }) => regions)) ends.set(id, { blockId: id, cardId: undefined });
  return ends;
}

/** Drops `use` links between cards that a fabric already connects. The row's text still names the storage that it uses. */
function withoutImpliedUses(links: readonly Link[], cards: readonly Card[]): Link[] {
  const fabric = new Set(cards.filter((card) => card.role === 'fabric').map((card) => card.elementId));
  const paths = groupBy(
    links.filter((link) => link.meaning === 'path'),
    (link) => link.from.cardId,
  );
  const leadsTo = (from: ElementId, to: ElementId): boolean =>
    (paths.get(from) ?? []).some((path) => path.to.cardId === to);
  const isImplied = ({ from, to }: Link): boolean =>
    leadsTo(to.cardId, from.cardId) ||
    (paths.get(from.cardId) ?? []).some(({ to: via }) => fabric.has(via.cardId) && leadsTo(via.cardId, to.cardId));
  return links.filter((link) => link.meaning !== 'use' || !isImplied(link));
}

/** More cards than this take several rows, so their network is outside their frame. */
const MOST_ON_LOCAL_BUS = 4;

function findLocalBuses(
  all: readonly Peers[],
  links: readonly Link[],
  blockIdOf: (cardId: ElementId) => ElementId,
): ReadonlyMap<ElementId, readonly LocalBus[]> {
  const linksTo = groupBy(links, (link) => link.to.cardId);
  const related = new Set(links.filter(isRelation).flatMap(({ from, to }) => [from.cardId, to.cardId]));
  const buses = all.flatMap(({ cards: [network], regions }) => {
    if (network.role !== 'network' || regions.length > 0 || related.has(network.elementId)) return [];
    const perCard = [...groupBy(linksTo.get(network.elementId) ?? [], (link) => link.from.cardId).values()];
    const [blockId, ...others] = new Set(perCard.map(([link]) => blockIdOf(link.from.cardId)));
    if (blockId === undefined || others.length > 0 || perCard.length < 2 || perCard.length > MOST_ON_LOCAL_BUS)
      return [];
    return [{ blockId, network, links: perCard.map(mergeLinks) }];
  });
  return groupBy(buses, (bus) => bus.blockId);
}

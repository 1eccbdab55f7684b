import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { nearestShown } from '#core/model/nearestShown.ts';
import { linkIdOf, type Card, type Link, type LinkEnd, type ResolvedCards, type Row } from '../model/cardDiagram.ts';
import type { LinkPart } from '../model/cardParts.ts';

/** What a relation ends at: a row with its card, a card, or a frame. */
interface Target {
  readonly id: ElementId;
  readonly name: string;
  readonly card?: Card;
  readonly row?: Row;
}

/**
 * Adds dependencies, the lines to members of tiers, and plain arrows. An end that is not drawn falls back to the nearest element that is. A
 * dependency among servers that are side by side is text in its row, so cards stay the same objects unless they have such a dependency.
 */
export function addRelations(
  resolved: ResolvedCards,
  parts: readonly LinkPart[],
  indexOf: (id: ElementId) => DesignIndex,
): ResolvedCards {
  if (parts.length === 0) return resolved;
  const targets = targetsIn(resolved);
  const find = (id: ElementId): Target | undefined =>
    targets.get(id) ?? nearestShown(indexOf(id), id, (one) => targets.get(one));
  const arePeers = createPeerTest(resolved);
  const links: Link[] = [];
  const needs: { readonly slotKey: string; readonly name: string }[] = [];
  for (const part of parts) {
    const [from, to] = [find(part.from), find(part.to)];
    if (!from || !to) continue;
    if (part.meaning === 'dependency' && arePeers(from.card, to.card)) {
      if (from.row && to.row)
        needs.push({ slotKey: from.row.slotKey, name: [to.name, ...part.label.map((text) => `(${text})`)].join(' ') });
    } else if (from.id !== to.id || part.from === part.to || (from.row && to.row)) links.push(toLink(part, from, to));
  }
  const needsOf = groupBy(needs, (need) => need.slotKey);
  const withNeeds = (row: Row): Row => {
    const names = needsOf.get(row.slotKey)?.map((need) => need.name);
    return names ? { ...row, details: [...row.details, `needs ${names.join(', ')}`] } : row;
  };
  return {
    cards: resolved.cards.map((card) =>
      card.rows.some((row) => needsOf.has(row.slotKey)) ? { ...card, rows: card.rows.map(withNeeds) } : card,
    ),
    frames: resolved.frames,
    links: [...resolved.links, ...links],
  };
}

/** The target of each element. Later entries take precedence. */
function targetsIn({ cards, frames, links }: ResolvedCards): ReadonlyMap<ElementId, Target> {
  const targets = new Map<ElementId, Target>();
  const ofCards = new Map(cards.map((card) => [card.elementId, { id: card.elementId, name: card.name, card }]));
  const standIn = (id: ElementId, cardId: ElementId | undefined): void => {
    const target = ofCards.get(cardId ?? '');
    if (target) targets.set(id, target);
  };
  for (const { elementId, from } of links) standIn(elementId, from.cardId);
  for (const { elementId: id, name, isHidden, memberIds } of frames) {
    if (isHidden) standIn(id, memberIds[0]);
    else targets.set(id, { id, name });
  }
  for (const card of cards) {
    for (const id of card.alsoIds) standIn(id, card.elementId);
    for (const row of card.rows.filter(({ isStandby }) => !isStandby)) {
      const target = { id: card.elementId, name: row.label, card, row };
      for (const id of [row.elementId, ...row.alsoIds]) targets.set(id, target);
    }
  }
  for (const [id, target] of ofCards) targets.set(id, target);
  return targets;
}

/** Tests whether two cards are the same server, or servers of one cluster, pool, tier or replicated pair. */
function createPeerTest({ frames, links }: ResolvedCards): (a: Card | undefined, b: Card | undefined) => boolean {
  const { join, find } = createDisjointSets();
  for (const { memberIds } of frames) for (const id of memberIds) join(memberIds[0] ?? id, id);
  for (const { meaning, from, to } of links) if (meaning === 'replication') join(from.cardId, to.cardId);
  return (a, b) => a?.role === 'server' && b?.role === 'server' && find(a.elementId) === find(b.elementId);
}

function toLink(part: LinkPart, from: Target, to: Target): Link {
  const { elementId, meaning, heads, line, tint, originalLabel, labelAt } = part;
  return {
    id: linkIdOf(part),
    elementId,
    alsoIds: [],
    from: endOf(from),
    to: endOf(to),
    meaning,
    heads,
    label: [...part.label, ...(meaning === 'plain' || originalLabel ? [] : servicesNamed(part, from, to))],
    line,
    tint,
    originalLabel,
    labelAt,
    isInterrupted: part.isCut === true,
  };
}

/** A line ends at the border of a card, so its label names the service if the card has several. */
function servicesNamed({ meaning }: LinkPart, from: Target, to: Target): string[] {
  if (isOneOfSeveral(from)) return [`${from.name} needs ${to.name}`];
  if (!isOneOfSeveral(to)) return [];
  return [meaning === 'member' ? to.name : `needs ${to.name}`];
}

function isOneOfSeveral({ card, row }: Target): boolean {
  return row !== undefined && card?.rows.some((other) => other !== row && other.icon === 'service') === true;
}

function endOf({ id: cardId, row }: Target): LinkEnd {
  return row ? { cardId, rowId: row.id } : { cardId };
}

import { mapKey } from '#core/model/appearance.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Card, Frame, Link, LinkEnd, ResolvedCards, Row } from '#diagram/model/cardDiagram.ts';
import type { Difference } from '#engine/findDifferences.ts';

/** How a part of one diagram relates to the other diagram. */
export interface Mark {
  readonly change?: Difference['change'] | undefined;
  /** The texts that only the other diagram has for this part. */
  readonly was?: readonly string[];
}

export interface OverlaidCard extends Card, Mark {
  readonly rows: readonly (Row & Mark)[];
}

/** The parts of two diagrams in one. */
export interface Overlay extends ResolvedCards {
  readonly cards: readonly OverlaidCard[];
  readonly frames: readonly (Frame & Mark)[];
  readonly links: readonly (Link & Mark)[];
}

export interface OverlayRules {
  /** The id that an element of the other diagram has in the result. Undefined for a word that is no id. */
  readonly idOf: (id: ElementId) => ElementId | undefined;
  /** The mark of a part that only one diagram has. Without a mark, a part of the other diagram is left out. */
  readonly markOf: (id: ElementId, isInBase: boolean) => Mark['change'];
  /** Whether a part has changed if its texts differ. */
  readonly comparesTexts: boolean;
}

/**
 * Adds to a diagram the parts that only another one has. Each is drawn from its own design, because the elements of both together
 * need not make a design: one disk can be under DRBD in the first and a brick in the second.
 */
export function overlayCards(base: ResolvedCards, given: ResolvedCards, rules: OverlayRules): Overlay {
  const other = withIds(given, rules.idOf);
  const overlay = <T extends Card | Row | Frame | Link, R extends T = T>(
    lists: readonly [readonly T[], readonly T[]],
    keyOf: (part: T) => string,
    join: (part: T, own: T | undefined, twin: T | undefined) => R,
  ): (R & Mark)[] => {
    const [own, twins] = lists.map((list) => new Map(list.map((part) => [mapKey(keyOf(part), () => undefined), part])));
    return [...new Map([...(own ?? []), ...(twins ?? []), ...(own ?? [])])].flatMap(([key, part]) => {
      const [mine, twin] = [own?.get(key), twins?.get(key)];
      const joined = join(part, mine, twin);
      if (mine && twin) return { ...joined, ...(rules.comparesTexts && textMark(mine, twin)) };
      const change = rules.markOf(part.elementId, mine !== undefined);
      return mine || change || ('rows' in joined && joined.rows.length > 0) ? { ...joined, change } : [];
    });
  };
  const alsoIds = (...parts: readonly (Card | Row | undefined)[]): ElementId[] => [
    ...new Set(parts.flatMap((part) => part?.alsoIds ?? [])),
  ];
  const taken = new Set(base.cards.flatMap((card) => [card.elementId, ...card.rows.map(({ id }) => id)]));
  const baseFrames = new Set(base.frames.map(({ elementId }) => elementId));
  const baseCards = new Set(base.cards.map(({ elementId }) => elementId));
  // An element can be a card in one diagram, and a row or a frame in the other.
  const otherCards = other.cards.filter(
    ({ elementId: id }) => baseCards.has(id) || !(taken.has(id) || baseFrames.has(id)),
  );
  const chains = new Map(
    base.cards.flatMap(({ enclosureIds }) =>
      enclosureIds.map((id, at) => [id, enclosureIds.slice(0, at + 1)] as const),
    ),
  );
  const cards = overlay<Card, OverlaidCard>(
    [base.cards, otherCards],
    ({ elementId }) => elementId,
    (card, own, twin) => {
      const known = card.enclosureIds.findLastIndex((id) => chains.has(id));
      return {
        ...card,
        alsoIds: alsoIds(own, twin),
        // A frame has one place, which is that in the base.
        enclosureIds: [...(chains.get(card.enclosureIds[known] ?? '') ?? []), ...card.enclosureIds.slice(known + 1)],
        rows: overlay<Row>(
          [own?.rows ?? [], twin?.rows ?? []],
          ({ slotKey }) => slotKey,
          (row, mine, theirs) => ({
            ...row,
            id: mine || !taken.has(row.id) ? row.id : `${row.slotKey}~${card.elementId}~other`,
            alsoIds: alsoIds(mine, theirs),
          }),
        ),
      };
    },
  );
  const byId = new Map(cards.map((card) => [card.elementId, card]));
  const occupied = new Set(cards.flatMap(({ enclosureIds }) => enclosureIds));
  const frames = overlay<Frame>(
    [base.frames, other.frames.filter(({ elementId }) => !byId.has(elementId))],
    ({ elementId }) => elementId,
    (frame, own, twin) => ({
      ...frame,
      memberIds: [
        ...(own?.memberIds ?? []),
        ...(twin?.memberIds ?? []).filter((id) => byId.has(id) && !(own && baseCards.has(id))),
      ],
    }),
  ).filter(({ elementId, memberIds }) => memberIds.length > 0 || occupied.has(elementId) || baseFrames.has(elementId));
  const framed = new Set(frames.map(({ elementId }) => elementId));
  const slots = new Map(other.cards.flatMap(({ rows }) => rows.map(({ id, slotKey }) => [id, slotKey])));
  const endOf = ({ cardId, rowId }: LinkEnd): LinkEnd => {
    const row = byId.get(cardId)?.rows.find(({ slotKey }) => slotKey === slots.get(rowId ?? ''));
    return row ? { cardId, rowId: row.id } : { cardId };
  };
  const links = overlay<Link>(
    [base.links, other.links],
    // The id of a replication line is that of its target, which changes with the direction.
    ({ id, meaning, from, to }) =>
      meaning === 'replication' && from.rowId && to.rowId ? `line~${meaning}~${from.rowId}~${to.rowId}` : id,
    (link, own) => own ?? { ...link, from: endOf(link.from), to: endOf(link.to) },
  ).filter(({ from, to }) => [from, to].every(({ cardId }) => byId.has(cardId) || framed.has(cardId)));
  return { cards, frames, links };
}

function textsOf(part: Card | Row | Frame | Link): readonly string[] {
  if ('subtitles' in part) return [part.title, ...part.subtitles];
  return 'details' in part ? [part.label, ...part.details] : 'title' in part ? [part.title] : part.label;
}

function textMark<T extends Card | Row | Frame | Link>(own: T, twin: T): Mark {
  const [now, then] = [textsOf(own), textsOf(twin)];
  const was = then.filter((text) => !now.includes(text));
  return was.length > 0 || now.some((text) => !then.includes(text)) ? { change: 'changed', was } : {};
}

function withIds({ cards, frames, links }: ResolvedCards, idOf: OverlayRules['idOf']): ResolvedCards {
  const map = (key: string): string => mapKey(key, idOf);
  const ids = <T extends Card | Row | Link>(part: T): T => ({
    ...part,
    elementId: map(part.elementId),
    alsoIds: part.alsoIds.map(map),
  });
  const end = ({ cardId, rowId }: LinkEnd): LinkEnd => ({ cardId: map(cardId), ...(rowId && { rowId: map(rowId) }) });
  return {
    cards: cards.map((card) => ({
      ...ids(card),
      enclosureIds: card.enclosureIds.map(map),
      networkId: card.networkId && map(card.networkId),
      rows: card.rows.map((row) => ({ ...ids(row), id: map(row.id), slotKey: map(row.slotKey) })),
    })),
    frames: frames.map((frame) => ({ ...frame, elementId: map(frame.elementId), memberIds: frame.memberIds.map(map) })),
    links: links.map((link) => ({ ...ids(link), id: map(link.id), from: end(link.from), to: end(link.to) })),
  };
}

import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { HIDDEN_LAYER } from '../model/applyAppearance.ts';
import {
  isRelation,
  linkIdOf,
  type Card,
  type Frame,
  type Link,
  type LinkEnd,
  type ResolvedCards,
  type Row,
} from '../model/cardDiagram.ts';
import type { AnnotationPart, CardDiagramPart, CardPart, LinkPart, RowPart, RowState } from '../model/cardParts.ts';
import type { DiagramProxy, DiagramStatus } from '../model/diagram.ts';
import { compareSortKeys } from '../model/sortKey.ts';
import { accessLabel } from '../model/statusLabels.ts';
import { createEnclosureFinder, emptyEnclosures, isLargeTier } from './findEnclosures.ts';

export interface CardSources {
  readonly parts: readonly CardDiagramPart[];
  readonly standIns: readonly DiagramProxy[];
  readonly status: ReadonlyMap<ElementId, DiagramStatus>;
  readonly hiddenLayers: ReadonlySet<string>;
  /** Locations and elements that another part of the diagram already shows as frames or rows. They need no card of their own. */
  readonly shownElsewhere: ReadonlySet<ElementId>;
  isStacked(frameId: ElementId): boolean;
  placeOf(card: Pick<CardPart, 'elementId' | 'order'>): Pick<Card, 'sortKey' | 'position'>;
}

/** A card or a row at which a link can end. */
interface Target extends LinkEnd {
  readonly usedAs: string;
  readonly isDown: boolean;
}

/** Turns the parts of the element kinds into cards with rows, frames, and the links whose ends are both drawn. `addRelations` adds the other links. */
export function resolveCards(sources: CardSources): ResolvedCards {
  const { status, hiddenLayers, shownElsewhere } = sources;
  const isShown = ({ layer }: CardDiagramPart): boolean => layer === undefined || !hiddenLayers.has(layer);
  const parts = sources.parts.filter(isShown);
  const ownCards = parts.filter((part) => part.part === 'card');
  const hosts = new Set(ownCards.map((card) => card.elementId));
  const rowsByRef = groupBy(
    parts.filter((part) => part.part === 'row'),
    refOf,
  );
  const annotations = groupBy(
    parts.filter((part) => part.part === 'annotation'),
    (part) => part.elementId,
  );

  const frameParts = sources.parts.filter((part) => part.part === 'frame');
  const enclosuresOf = createEnclosureFinder(frameParts, isShown);
  const cardParts = [...ownCards];
  const rows: (Row & { readonly cardId: ElementId })[] = [];
  const targets = new Map<string, Target>();
  for (const [ref, all] of rowsByRef) {
    const placed = onePerCard(all.filter(({ cardId }) => cardId !== undefined && hosts.has(cardId)));
    const main = placed.find((row) => row.isStandby !== true) ?? placed[0];
    if (!main && all[0].key === undefined && !shownElsewhere.has(ref)) cardParts.push(cardInsteadOf(all[0]));
    for (const part of placed) {
      const cardId = part.cardId ?? '';
      const added = annotations.get(ref) ?? [];
      const row = toRow(part, part === main ? ref : `${ref}~${cardId}`, added, status);
      rows.push({ ...row, cardId });
      if (part !== main) continue;
      const usedAs = added.find((one) => one.usedAs !== undefined)?.usedAs ?? part.usedAs ?? part.label;
      const isDown = [part.elementId, cardId].some((id) => status.get(id)?.failed === true);
      targets.set(ref, { cardId, rowId: ref, usedAs, isDown });
    }
  }
  cardParts.push(
    ...emptyEnclosures(frameParts.filter(isShown), new Set([...cardParts.flatMap(enclosuresOf), ...shownElsewhere])),
  );
  for (const { elementId, title } of cardParts) {
    targets.set(elementId, { cardId: elementId, usedAs: title, isDown: status.get(elementId)?.failed === true });
  }

  const { links, uses } = resolveLinks(
    parts.filter((part) => part.part === 'link').filter((part) => !isRelation(part)),
    createFollower(sources.standIns, targets),
    status,
  );
  const rowsOn = groupBy(rows, (row) => row.cardId);
  const working = workingServers(sources);
  const cards = cardParts.map(({ part: _part, layer: _layer, docs: _docs, siteId, frameId, ...card }): Card => ({
    ...card,
    ...sources.placeOf(card),
    alsoIds: [],
    enclosureIds: enclosuresOf({ elementId: card.elementId, siteId, ...(frameId !== undefined && { frameId }) }),
    state: cardState(status.get(card.elementId) ?? {}, working.has(card.elementId)),
    rows: (rowsOn.get(card.elementId) ?? []).map(({ cardId: _cardId, ...row }) => ({
      ...row,
      details: [...row.details, ...(uses.get(row.slotKey) ?? [])],
    })),
  }));
  const occupied = new Set(cards.flatMap((card) => card.enclosureIds));
  const frames = frameParts
    .filter(
      ({ elementId, memberIds }) => memberIds.length > 0 || occupied.has(elementId) || shownElsewhere.has(elementId),
    )
    .map((frame): Frame => {
      const { elementId, role, name, title, memberIds, tint } = frame;
      const { failed: isFailed = false, cutOff, outage } = status.get(elementId) ?? {};
      return {
        elementId,
        role,
        name,
        title,
        memberIds: isLargeTier(frame) ? [] : memberIds,
        ...(tint !== undefined && { tint }),
        ...(outage !== undefined && { isUnavailable: true }),
        isHidden: !isShown(frame),
        ...(frame.layer === HIDDEN_LAYER && { isUnwanted: true }),
        isFailed,
        ...(cutOff !== undefined && { cutOff }),
        isStacked: sources.isStacked(elementId),
      };
    });
  return { cards: cards.sort((a, b) => compareSortKeys(a.sortKey, b.sortKey)), frames, links };
}

function refOf({ elementId, key }: RowPart): string {
  return key === undefined ? elementId : `${elementId}~${key}`;
}

function onePerCard(rows: readonly RowPart[]): RowPart[] {
  return [...groupBy(rows, (row) => row.cardId).values()].map(([first]) => first);
}

function cardInsteadOf({ elementId, icon, label: name, details: subtitles, siteId, symbol, tint }: RowPart): CardPart {
  return { part: 'card', elementId, role: 'other', icon, name, title: name, subtitles, order: 0, siteId, symbol, tint };
}

/** The servers that run a service or a mount that can fail over, whether or not its layer is shown. */
function workingServers({ parts, status }: CardSources): ReadonlySet<ElementId | undefined> {
  const rows = parts.filter((part) => part.part === 'row');
  const floating = new Set(rows.filter((row) => row.isStandby === true).map((row) => row.elementId));
  const running = rows.filter(
    ({ elementId, section, isStandby }) =>
      isStandby !== true &&
      (section === 'service' || floating.has(elementId)) &&
      status.get(elementId)?.access === 'read-write',
  );
  return new Set(running.map((row) => row.cardId));
}

function toRow(part: RowPart, id: string, annotations: readonly AnnotationPart[], status: CardSources['status']): Row {
  const { elementId, section, icon, label, color, symbol, tint } = part;
  const isCardDown = status.get(part.cardId ?? '')?.failed === true;
  const standby: RowState = isCardDown ? { word: 'unavailable', tone: 'plain' } : { word: 'standby', tone: 'standby' };
  return {
    id,
    elementId,
    alsoIds: [...(part.alsoIds ?? []), ...annotations.flatMap((one) => one.alsoId ?? [])],
    slotKey: refOf(part),
    section,
    icon,
    label,
    details: [...part.details, ...annotations.map((one) => one.detail)].filter((detail) => detail !== ''),
    state:
      part.isStandby === true ? standby : rowState(part, annotations, { ...status.get(elementId), ...status.get(id) }),
    isStandby: part.isStandby === true,
    isGroup: part.isGroup === true,
    color,
    symbol,
    tint,
  };
}

const URGENCY: readonly RowState['tone'][] = ['bad', 'caution', 'active', 'standby', 'plain'];

function rowState(part: RowPart, annotations: readonly AnnotationPart[], status: DiagramStatus): RowState {
  // A row that represents several elements computes its own state, because one failure may not affect it.
  if (status.failed === true && (part.alsoIds ?? []).length === 0) return { word: 'failed', tone: 'bad' };
  if (status.outage !== undefined) return { word: status.outage, tone: 'bad' };
  const [stated] = [...annotations, part]
    .flatMap((one) => one.state ?? [])
    .sort((a, b) => URGENCY.indexOf(a.tone) - URGENCY.indexOf(b.tone));
  if (stated) return stated;
  const word = accessLabel({ shape: part.icon === 'service' ? 'service' : 'disk' }, status);
  if (status.access === 'none') return { word, tone: 'bad' };
  if (status.access === 'read-only') return { word, tone: 'caution' };
  return { word, tone: status.access === undefined || part.section === 'disk' ? 'plain' : 'active' };
}

/** A server without a primary replica is passive only if it runs nothing else. */
function cardState({ fenced, failed, cutOff, outage, role }: DiagramStatus, isWorking: boolean): Card['state'] {
  if (fenced === true) return 'fenced';
  if (failed === true) return 'failed';
  if (cutOff !== undefined) return 'cut off';
  if (outage !== undefined) return 'unavailable';
  return role === 'passive' && isWorking ? 'active' : role;
}

type Follower = (id: string, serverId: ElementId | undefined) => Target | undefined;

/** Follows stand-ins, such as a disk standing in for its filesystem, until it reaches an element that is drawn. */
function createFollower(standIns: readonly DiagramProxy[], targets: ReadonlyMap<string, Target>): Follower {
  const known = new Map(standIns.map((one) => [`${one.elementId} ${one.serverId ?? ''}`, one.drawnAs]));
  return (start, serverId) => {
    const visited = new Set<string>();
    let id: string | undefined = start;
    while (id !== undefined && !targets.has(id) && !visited.has(id)) {
      visited.add(id);
      id = known.get(`${id} ${serverId ?? ''}`) ?? known.get(`${id} `);
    }
    return targets.get(id ?? '');
  };
}

/** The links between different cards, and for each row the text that names what it uses. */
function resolveLinks(
  parts: readonly LinkPart[],
  follow: Follower,
  status: CardSources['status'],
): { readonly links: Link[]; readonly uses: ReadonlyMap<string, readonly string[]> } {
  const links: Link[] = [];
  const uses = new Map<string, readonly string[]>();
  for (const part of parts) {
    const [from, to] = [follow(part.from, part.serverId), follow(part.to, part.serverId)];
    if (!from || !to) continue;
    const { elementId, meaning, heads, label, detourLabel, color, isCable, tint, originalLabel, labelAt } = part;
    const isUse = meaning === 'use';
    if (isUse && from.rowId !== undefined && to.cardId + (to.rowId ?? '') !== from.cardId) {
      uses.set(from.rowId, [`on ${to.usedAs}`]);
    }
    if (from.cardId === to.cardId) continue;
    const isRefused = isUse && status.get(part.from)?.access === 'none';
    links.push({
      id: linkIdOf(part),
      elementId,
      alsoIds: [],
      from: endOf(from),
      to: endOf(to),
      meaning,
      heads,
      label,
      detourLabel,
      color,
      tint,
      originalLabel,
      labelAt,
      ...(isCable && { isCable }),
      isInterrupted:
        part.isCut === true || isRefused || from.isDown || to.isDown || status.get(elementId)?.failed === true,
    });
  }
  return { links, uses };
}

function endOf({ cardId, rowId }: Target): LinkEnd {
  return rowId === undefined ? { cardId } : { cardId, rowId };
}

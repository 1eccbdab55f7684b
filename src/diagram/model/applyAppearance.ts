import {
  appearanceAt,
  CALLOUT_KEY,
  calloutIdOf,
  calloutTextOf,
  nameIn,
  type Appearance,
  type Appearances,
} from '#core/model/appearance.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { noteAnchor } from '#core/model/noteAnchor.ts';
import { isRelation, linkIdOf } from './cardDiagram.ts';
import type { CardPart, FramePart, LinkPart, RowPart } from './cardParts.ts';
import type { DiagramPart } from './diagram.ts';
import type { DiagramArrow } from './docsParts.ts';

/** The layer of what a view hides. It is never shown. */
export const HIDDEN_LAYER = 'hidden';

/** What hidden cards take with them. */
export interface Concealed {
  /** The cards, and what runs on them. A line to one of these is hidden too, instead of ending at something nearby. */
  readonly endIds: ReadonlySet<ElementId>;
  /** Their frames and the elements in their rows, which would otherwise get cards of their own. */
  readonly occupiedIds: readonly ElementId[];
}

const NOTHING: Concealed = { endIds: new Set(), occupiedIds: [] };
const HIDDEN = { layer: HIDDEN_LAYER } as const;

/** The color of a callout, unless the author chooses another. */
const NOTE_COLOR = '#e0c020';

type Placed = CardPart | FramePart | RowPart;

/** Gives the parts of all kinds the appearance that they have in a view, and adds its callouts. Both styles are drawn from the result. */
export function applyAppearance(
  parts: readonly DiagramPart[],
  all: Appearances | undefined,
  index: DesignIndex,
): { readonly parts: readonly DiagramPart[]; readonly concealed: Concealed } {
  if (!all) return { parts: parts.map(withTechnicalName), concealed: NOTHING };
  const of = (key: string): Appearance => appearanceAt(all, key) ?? {};
  const placed = parts.filter(isPlaced);
  const rows = groupBy(
    placed.filter((part) => part.part === 'row'),
    ({ elementId }) => elementId,
  );
  const isOnHidden = ({ cardId }: RowPart): boolean => cardId !== undefined && of(cardId).hidden === true;
  const isGone = (id: ElementId): boolean =>
    rows.get(id)?.some(isOnHidden) === true &&
    rows.get(id)?.every((row) => isOnHidden(row) || row.cardId === undefined || row.isStandby === true) === true;
  const cards = placed.filter((part) => part.part === 'card');
  const hiddenCards = cards.filter(({ elementId }) => of(elementId).hidden);
  const goneIds = [...rows.keys()].filter(isGone);
  const endIds = new Set([...hiddenCards.map(({ elementId }) => elementId), ...goneIds]);
  const boxIds = new Set(placed.map(({ elementId }) => elementId));
  // The lines and rows of a network or fabric have its color.
  const series = new Map(
    cards.flatMap(({ color, elementId }) => (of(elementId).color ? [[color, of(elementId).color]] : [])),
  );
  const recolored = <T extends CardPart | RowPart | LinkPart>(part: T): T =>
    part.color !== undefined && series.has(part.color) ? { ...part, color: series.get(part.color) } : part;

  const styleLine = <T extends LinkPart | DiagramArrow>(part: T, isHidden: boolean): T => {
    const [element, own] = [of(part.elementId), of(linkIdOf(part))];
    // An element without a box, such as a DRBD resource, is its lines.
    const hidden = isHidden || element.hidden === true || own.hidden === true;
    return withLineLook(part, { ...(!boxIds.has(part.elementId) && element), ...own, hidden });
  };
  const styled = parts.map((part): DiagramPart => {
    const own = of(part.elementId);
    switch (part.part) {
      case 'card':
      case 'frame':
        return withLook(part.part === 'card' ? recolored(part) : part, own);
      case 'row': {
        const isHidden = isOnHidden(part) || (part.cardId === undefined && isGone(part.elementId));
        return { ...withLook(recolored(part), own), ...(isHidden && HIDDEN) };
      }
      case 'link':
        return styleLine(recolored(part), isRelation(part) && (endIds.has(part.from) || endIds.has(part.to)));
      case 'arrow':
        return styleLine(part, false);
      case 'mark':
        return part.roleTitle !== undefined && own.label ? { ...part, roleTitle: own.label } : part;
      default:
        return part;
    }
  });
  // The lines of others to a hidden row end at its card.
  const standIns = [...rows].flatMap(([elementId, own]): DiagramPart[] =>
    own.flatMap(({ key, cardId, isStandby }) =>
      of(elementId).hidden && cardId !== undefined && !isStandby
        ? { part: 'stand-in', elementId: key === undefined ? elementId : `${elementId}~${key}`, drawnAs: cardId }
        : [],
    ),
  );
  const callouts = index.elements.flatMap((element) => {
    const text = calloutTextOf(all, element);
    const anchorId = text === '' ? undefined : noteAnchor(element, index, all, (id) => boxIds.has(id));
    if (anchorId === undefined || endIds.has(anchorId)) return [];
    const { layer } = placed.find(({ elementId }) => elementId === element.id) ?? {};
    // The line ends at the border of a card or frame, so a callout names anything else.
    const isWhole = placed.some(({ part, elementId }) => part !== 'row' && elementId === element.id);
    return calloutParts(element, of(calloutIdOf(element.id)), {
      layer,
      title: isWhole ? '' : nameIn(all, element),
      text,
    });
  });
  const occupiedIds = [
    ...goneIds,
    ...hiddenCards.flatMap(({ siteId, frameId }) => [siteId ?? [], frameId ?? []].flat()),
  ];
  return { parts: [...standIns, ...styled.map(withTechnicalName), ...callouts], concealed: { endIds, occupiedIds } };
}

function isPlaced(part: DiagramPart): part is Placed {
  return part.part === 'card' || part.part === 'frame' || part.part === 'row';
}

function withLook<T extends Placed>(part: T, { label, color, icon, hidden }: Appearance): T {
  const texts = part.part === 'row' ? { label } : { name: label, title: label };
  // The icon of a box tells nothing about its type, and decides where its text starts.
  const isBox = part.part === 'card' && part.role === 'box' && part.icon !== 'tier';
  return {
    ...part,
    ...(label && texts),
    ...(label && part.docs && 'label' in part.docs && { docs: { ...part.docs, label, name: label } }),
    ...(label && part.docs && 'stem' in part.docs && { docs: { ...part.docs, stem: undefined } }),
    ...(color && { tint: color }),
    ...(icon && (isBox ? { icon } : { symbol: icon })),
    ...(hidden && HIDDEN),
  };
}

export function withLineLook<T extends LinkPart | DiagramArrow>(
  part: T,
  { label, color, labelAt, hidden }: Appearance = {},
): T {
  const styled = {
    ...part,
    ...(hidden && HIDDEN),
    ...(color && { tint: color }),
    ...(labelAt !== undefined && { labelAt }),
  };
  if (!label) return styled;
  if (part.part === 'arrow') return { ...styled, label, originalLabel: [part.label ?? ''] };
  const { labelLayer: _layer, ...docs } = part.docs || {};
  return {
    ...styled,
    label: [label],
    originalLabel: part.label,
    docs: part.docs !== false && { ...docs, label, originalLabel: [docs.label ?? ''] },
  };
}

/** A name or label never replaces a hostname, address or path. */
function withTechnicalName(part: DiagramPart): DiagramPart {
  if ((part.part !== 'card' && part.part !== 'row') || !part.technicalName) return part;
  const { technicalName: name } = part;
  if (part.part === 'row') return part.label === name ? part : { ...part, details: [name, ...part.details] };
  return part.title.toLowerCase() === name.toLowerCase() ? part : { ...part, subtitles: [name, ...part.subtitles] };
}

/** A callout is a box with a dashed line to its element. */
function calloutParts(
  { id, name, order }: ElementBase,
  own: Appearance,
  {
    layer: shownIn,
    title,
    text,
  }: { readonly layer: string | undefined; readonly title: string; readonly text: string },
): DiagramPart[] {
  const layer = own.hidden ? HIDDEN_LAYER : shownIn;
  const common = { tint: own.color ?? NOTE_COLOR, ...(layer !== undefined && { layer }) };
  const texts = { name: `Note on ${name}`, title, subtitles: text.split(/\r?\n/).filter((line) => line.trim()) };
  const ends = { key: `${CALLOUT_KEY}~line`, from: calloutIdOf(id), to: id };
  return [
    {
      part: 'card',
      elementId: ends.from,
      role: 'box',
      icon: 'none',
      ...texts,
      order,
      ...common,
      docs: { label: title },
    },
    { part: 'link', elementId: id, ...ends, meaning: 'plain', line: 'dashed', heads: 'none', label: [], ...common },
  ];
}

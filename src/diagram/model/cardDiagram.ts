import type { ElementId } from '#core/model/element.ts';
import type { Grid } from '#core/model/grid.ts';
import type { CardPart, FramePart, Icon, LinkPart, RowState, Section, SeriesColor } from './cardParts.ts';
import type { Positioned } from './readingOrder.ts';
import type { SortKey } from './sortKey.ts';

export interface Row {
  /** Unique in the diagram. The row on the card where the element currently runs uses the element's plain id. */
  readonly id: string;
  readonly elementId: ElementId;
  readonly alsoIds: readonly ElementId[];
  /** Rows with the same value are drawn at the same height. */
  readonly slotKey: string;
  readonly section: Section;
  readonly icon: Icon;
  readonly label: string;
  readonly details: readonly string[];
  readonly state: RowState;
  readonly isStandby: boolean;
  /** The state is below the label instead of beside it. */
  readonly isNarrow?: boolean;
  readonly isGroup: boolean;
  readonly color: SeriesColor | undefined;
  readonly symbol?: Icon | undefined;
  readonly tint?: string | undefined;
}

export interface Card extends Omit<CardPart, 'part' | 'layer' | 'docs' | 'siteId' | 'frameId'>, Positioned {
  readonly alsoIds: readonly ElementId[];
  /** The drawn locations and plain frames that contain the card, outermost first. */
  readonly enclosureIds: readonly ElementId[];
  readonly state: 'active' | 'passive' | 'failed' | 'fenced' | 'cut off' | 'unavailable' | undefined;
  readonly rows: readonly Row[];
  /** The state is below the title instead of beside it. */
  readonly isNarrow?: boolean;
  readonly sortKey: SortKey;
}

export interface Frame extends Pick<FramePart, 'elementId' | 'role' | 'name' | 'title' | 'memberIds' | 'tint'> {
  readonly isHidden: boolean;
  /** The author has hidden this very frame, so no outline takes its place. */
  readonly isUnwanted?: boolean;
  readonly isFailed: boolean;
  /** True for a tier that lacks members or a dependency. */
  readonly isUnavailable?: boolean;
  /** Set behind a network partition: "cut off", or "cut off from South". */
  readonly cutOff?: string;
  /** True if the author chose to stack the members in a column. */
  readonly isStacked: boolean;
}

export interface LinkEnd {
  /** The card, or the frame if the link ends at a frame. */
  readonly cardId: ElementId;
  readonly rowId?: string;
}

export interface Link extends Pick<
  LinkPart,
  | 'elementId'
  | 'meaning'
  | 'heads'
  | 'label'
  | 'detourLabel'
  | 'color'
  | 'isCable'
  | 'line'
  | 'tint'
  | 'originalLabel'
  | 'labelAt'
> {
  /** Unique in the diagram: the element's id, `~` and the key. */
  readonly id: string;
  readonly alsoIds: readonly ElementId[];
  /** The ids of the other links that it is merged from. */
  readonly mergedIds?: readonly string[];
  readonly from: LinkEnd;
  readonly to: LinkEnd;
  readonly isInterrupted: boolean;
}

/** The content of a diagram in the workbench style. Cards are in the order in which they are drawn. */
export interface CardDiagram {
  readonly cards: readonly Card[];
  readonly frames: readonly Frame[];
  readonly links: readonly Link[];
  /** The worst finding of each drawn element, including the findings of its parts that are not drawn. */
  readonly findings: ReadonlyMap<ElementId, 'error' | 'warning'>;
  readonly clients: 'collapsed' | 'separate' | 'automatic';
  /** What the author has placed. */
  readonly grid?: Grid | undefined;
}

/** A diagram without its findings and settings. */
export type ResolvedCards = Pick<CardDiagram, 'cards' | 'frames' | 'links'>;

/** The id of the link that is drawn for a part. */
export function linkIdOf({ elementId, key = 'line' }: Pick<LinkPart, 'elementId' | 'key'>): string {
  return `${elementId}~${key}`;
}

/** True for the links that the author draws between any two things: dependencies, members of a tier and plain arrows. */
export function isRelation({ meaning }: Pick<LinkPart, 'meaning'>): boolean {
  return meaning === 'dependency' || meaning === 'member' || meaning === 'plain';
}

/** The elements that a card, a row, a frame or a link represents. */
export function elementsIn({ cards, frames, links }: ResolvedCards): Set<ElementId> {
  const parts = [...cards, ...cards.flatMap((card) => card.rows), ...links];
  return new Set([
    ...parts.flatMap(({ elementId, alsoIds }) => [elementId, ...alsoIds]),
    ...frames.filter((frame) => !frame.isHidden).map((frame) => frame.elementId),
  ]);
}

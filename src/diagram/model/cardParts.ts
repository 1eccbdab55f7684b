import type { ElementId } from '#core/model/element.ts';
import type { DiagramArrow, DiagramBox, DiagramGroup, LineStyle } from './docsParts.ts';
import type { Icon } from './icon.ts';
import type { RowState } from './rowState.ts';

export type { Icon, RowState };

/** The sections of a card, from top to bottom. Facts are the small lines under the title. */
export const SECTIONS = ['fact', 'service', 'mount', 'disk'] as const;
export type Section = (typeof SECTIONS)[number];

interface PartBase {
  readonly elementId: ElementId;
  /** The part is left out while this layer is hidden. */
  readonly layer?: string;
  /** The color that the author chose, as #rrggbb. */
  readonly tint?: string | undefined;
}

/** An index into the palette's series, or the author's color of a network or fabric as #rrggbb. */
export type SeriesColor = number | string;

/** What cards and rows have in common. */
interface BoxBase extends PartBase {
  /** It also tells the type of a row. */
  readonly icon: Icon;
  /** The icon that the author chose to draw instead. */
  readonly symbol?: Icon | undefined;
  /** The hostname, address or path. It is in the small print unless it is the title. */
  readonly technicalName?: string;
  /** The color of a fabric or a network. */
  readonly color?: SeriesColor | undefined;
}

/** Where a box of the docs style differs from the card or row that it is derived from. */
export interface BoxInDocs extends Partial<
  Pick<DiagramBox, 'shape' | 'label' | 'name' | 'description' | 'inside' | 'isOnTop'>
> {
  /** A brief look omits it. */
  readonly isOptional?: boolean;
}

/** Makes a part a frame in the docs style, labeled with its name. */
export interface GroupInDocs extends Partial<Pick<DiagramGroup, 'inside'>> {
  readonly stem?: DiagramGroup['stem'] | undefined;
  readonly group: DiagramGroup['shape'];
  /** What the frame surrounds while locations are shown. Default: its members. */
  readonly holds?: readonly ElementId[];
}

/** Where an arrow of the docs style differs from its link. The arrow has a label only if one is given here. */
export interface ArrowInDocs extends Partial<
  Pick<DiagramArrow, 'from' | 'to' | 'label' | 'originalLabel' | 'subject' | 'isCut' | 'set' | 'line'>
> {
  /** The label is left out while this layer is hidden. */
  readonly labelLayer?: string;
}

/** A machine, a switch, a GlusterFS volume, a network or a box of the author. A network is drawn as a bus. */
export interface CardPart extends BoxBase {
  readonly part: 'card';
  readonly role: 'server' | 'storage' | 'fabric' | 'network' | 'box' | 'empty frame' | 'other';
  readonly name: string;
  readonly title: string;
  readonly subtitles: readonly string[];
  readonly order: number;
  /** If true, the card's SVG id starts with `group`, like the id of a machine. */
  readonly isGroup?: boolean;
  /** The plain frame that contains the card. The engine fills it in from the element. */
  readonly frameId?: ElementId;
  /** The location whose frame contains the card. */
  readonly siteId?: ElementId | undefined;
  /** For a switch, the network that it carries. */
  readonly networkId?: ElementId | undefined;
  /** In the docs style, a server is a frame and any other card a box, unless stated here. False omits it. */
  readonly docs?: BoxInDocs | GroupInDocs | false;
}

/** A frame around cards: a cluster, pool or tier, which lists its members, or a location or plain frame, which cards refer to. */
export interface FramePart extends PartBase {
  readonly part: 'frame';
  readonly role: 'group' | 'site' | 'tier' | 'plain';
  readonly name: string;
  readonly title: string;
  /** The members of the cluster or pool. They are laid out side by side even while the frame is hidden. */
  readonly memberIds: readonly ElementId[];
  /** The plain frame that contains this frame. The engine fills it in from the element. */
  readonly frameId?: ElementId;
  /** For a location or a plain frame, the location that contains it. */
  readonly siteId?: ElementId | undefined;
  readonly docs: GroupInDocs;
}

/** A line on a card. An element may have a row on several cards; those rows are drawn at the same height. */
export interface RowPart extends BoxBase {
  readonly part: 'row';
  /** Distinguishes several rows of one element on a card. Links refer to the row as `<elementId>~<key>`. */
  readonly key?: string;
  /** The card that holds the row. An element with no row on any drawn card gets a card of its own. */
  readonly cardId: ElementId | undefined;
  /** The location of the element's own card, if it gets one. */
  readonly siteId?: ElementId | undefined;
  readonly section: Section;
  readonly label: string;
  readonly details: readonly string[];
  /** By default, the state is derived from the `access` in the element's `DiagramMark`. */
  readonly state?: RowState;
  /** The element could run on this card, but does not now. */
  readonly isStandby?: boolean;
  /** If true, the row's SVG id starts with `group` instead of `box`. */
  readonly isGroup?: boolean;
  /** The name shown in the rows that use this element. Default: the label. */
  readonly usedAs?: string;
  /** Further elements that the row represents. */
  readonly alsoIds?: readonly ElementId[];
  /** In the docs style, a row is a box in the frame of its card, unless stated here. Of the facts, only an element's first one is. False omits it. */
  readonly docs?: BoxInDocs | false;
}

/** Extra details for a row that another element kind draws. */
export interface AnnotationPart extends PartBase {
  readonly part: 'annotation';
  readonly detail: string;
  readonly state?: RowState;
  readonly usedAs?: string;
  /** An element that the annotated row also represents. */
  readonly alsoId?: ElementId;
  /** Its lines on a box of the docs style. Default: the detail. */
  readonly docs?: Pick<BoxInDocs, 'description' | 'isOptional'>;
}

/**
 * A relation between two cards or rows; `from` is in the upper tier. A `use` link also adds its target to the details of
 * its row, and is drawn as a line only where no other line shows the connection.
 */
export interface LinkPart extends PartBase {
  readonly part: 'link';
  /** Distinguishes several links of one element. */
  readonly key?: string;
  readonly from: string;
  readonly to: string;
  /** If an end is not drawn, the stand-in on this server is used. */
  readonly serverId?: ElementId;
  readonly meaning: 'replication' | 'use' | 'path' | 'network' | 'vote' | 'dependency' | 'member' | 'plain';
  /** The line style that the author chose for a plain arrow. */
  readonly line?: LineStyle | undefined;
  /** The usual label, if the author has replaced it. The author's also replaces those of the links that merge with this one. */
  readonly originalLabel?: readonly string[] | undefined;
  /** Where the author has put the label, from 0 at the start of the line to 1 at its end. */
  readonly labelAt?: number | undefined;
  readonly heads: 'forward' | 'both' | 'none';
  readonly label: readonly string[];
  /** Shown if `label` is empty and the link cannot be drawn as a straight line between its two rows. */
  readonly detourLabel?: string | undefined;
  /** The link is interrupted, although both ends may work. */
  readonly isCut?: boolean;
  /** The line starts at its own card, even if all cards of a frame have the same link. */
  readonly isCable?: boolean | undefined;
  readonly color?: SeriesColor | undefined;
  /** In the docs style, a link is an arrow, even within one card. False omits it. */
  readonly docs?: ArrowInDocs | false;
}

/** The parts that the workbench style draws, and from which the docs style is derived. */
export type CardDiagramPart = CardPart | FramePart | RowPart | AnnotationPart | LinkPart;

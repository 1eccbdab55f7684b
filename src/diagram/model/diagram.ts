import type { LookChoice } from '#core/model/look.ts';
import type { ViewSettings } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { CardDiagram } from './cardDiagram.ts';
import type { CardDiagramPart } from './cardParts.ts';
import type { DiagramArrow, DiagramBox, DiagramGroup } from './docsParts.ts';
import type { LayerPreset } from './layerPresets.ts';

/**
 * The stand-in at which arrows end if their target is not drawn. A DRBD volume, for example, is represented by its backing disk
 * on each server.
 */
export interface DiagramProxy {
  readonly part: 'stand-in';
  readonly elementId: ElementId;
  /** Limits the stand-in to arrows from this server. Default: all arrows. */
  readonly serverId?: ElementId;
  readonly drawnAs: ElementId;
}

/** Status that one element kind adds to an element drawn by another kind. */
export interface DiagramMark {
  readonly part: 'mark';
  readonly elementId: ElementId;
  /** The replication role of a server. The docs style fills an "active" server gray. */
  readonly role?: 'active' | 'passive';
  /** The role that stands beside the name of a server: "Master", "Master for r0". */
  readonly roleName?: string;
  /** The role as the Kolab documentation has it in place of the name. Of two servers that are both primary for a resource, one is "Slave". */
  readonly roleTitle?: string;
  /** The access that the element's own server currently has to the element, shown as a color and a word. */
  readonly access?: 'read-write' | 'read-only' | 'none';
  /** It belongs to a standby that has not taken over. */
  readonly isIdle?: boolean;
  /** True if the element has no access only because it is a healthy secondary. */
  readonly isSecondary?: boolean;
  /** True for a copy that has missed writes. */
  readonly isOutdated?: boolean;
  /** Describes a partial copy ("arbiter, names only"). Shown instead of the access unless the access is abnormal. */
  readonly partial?: string;
  /** True if a brief look too fills the box with color, as the Kolab documentation does for disks with a DRBD role. */
  readonly fillInDocs?: boolean;
}

/**
 * The one description that a kind gives of its elements, for both styles. An arrow is a line that only the docs style draws, because a card states
 * the same relation in a row.
 */
export type DiagramPart = CardDiagramPart | DiagramArrow | DiagramProxy | DiagramMark;

/** A diagram layer that the author can hide. */
export interface DiagramLayer {
  readonly id: string;
  readonly label: string;
  /** The preset views that show the layer, besides the view that shows everything. */
  readonly views: readonly LayerPreset[];
  /** Whether the docs style shows the layer until the author decides. A function is asked for each independent group. Default: true. */
  readonly inDocs?: boolean | ((index: DesignIndex, isBrief: boolean) => boolean);
}

/** The merged `DiagramMark`s of one element, with its findings and failures. */
export interface DiagramStatus extends Omit<DiagramMark, 'part' | 'elementId'> {
  readonly failed?: boolean;
  readonly fenced?: boolean;
  /** Why something that has not failed itself serves nobody: "stopped", "unavailable", "split brain". */
  readonly outage?: string;
  /** For a server or location behind a network partition: "cut off", or "cut off from South". */
  readonly cutOff?: string;
  readonly worst?: 'error' | 'warning';
}

/** A group that is drawn, with the group that surrounds it. */
export interface DrawnGroup extends DiagramGroup {
  readonly parentId?: ElementId;
}

/** A box that is drawn, with the group that surrounds it. */
export interface DrawnBox extends DiagramBox {
  readonly parentId?: ElementId;
}

/** An arrow whose ends are drawn. */
export interface DrawnArrow extends DiagramArrow {
  /** Unique in the diagram and different from all element ids: the element's id, `~`, and the key. */
  readonly id: string;
  /** Further elements that the line represents, such as a second path between the same ends. The line is intact if one of them works. */
  readonly alsoIds?: readonly ElementId[];
  /** The ids that their arrows would have. */
  readonly mergedIds?: readonly string[];
}

/** A note of the author, listed below the diagram. */
export interface DiagramNote {
  /** The footnote number in the workbench style. */
  readonly number?: number;
  /** The name of the element; absent for the note on the design. */
  readonly subject?: string;
  readonly text: string;
  /** The drawn element that the note is attached to, one field per style. Absent if that style does not show the note's element. */
  readonly cardAnchorId?: ElementId;
  readonly docsAnchorId?: ElementId;
}

/** The settings of a view that only the layout reads. */
export interface Placement extends Pick<ViewSettings, 'grid' | 'pageWidth' | 'workbenchDirection' | 'memberLayouts'> {
  /** The plain frame and the locations around each element, drawn or not, innermost first. Empty without a grid. */
  readonly containers: ReadonlyMap<ElementId, readonly ElementId[]>;
}

/** The diagram model, before layout: what is drawn, in which order, and the state of each element. */
export interface Diagram {
  /** Graph name in DOT: a word of letters and digits. */
  readonly name: string;
  readonly title: string;
  readonly look: LookChoice;
  readonly direction: 'LR' | 'TB';
  readonly titles: 'names' | 'roles';
  readonly lines?: ViewSettings['lines'];
  readonly frames?: ViewSettings['frames'];
  readonly placement: Placement;
  /** Surrounding groups come before the groups in them, siblings in sibling order. */
  readonly groups: readonly DrawnGroup[];
  readonly boxes: readonly DrawnBox[];
  readonly arrows: readonly DrawnArrow[];
  readonly status: ReadonlyMap<ElementId, DiagramStatus>;
  /** The same design in the workbench style. Groups, boxes and arrows belong to the docs style. */
  readonly cards: CardDiagram;
  readonly notes: readonly DiagramNote[];
  /** The type of each element of the design, for `publicIds`, which replaces only these ids. */
  readonly types: Readonly<Record<ElementId, string>>;
}

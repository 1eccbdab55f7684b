import type { ElementId } from '#core/model/element.ts';
import type { Icon } from './icon.ts';

export type LineStyle = 'solid' | 'dashed' | 'dotted' | 'bold';

/** A box around other things: server, cluster, pool, site, array. Its id is the element's id. */
export interface DiagramGroup {
  readonly part: 'group';
  readonly elementId: ElementId;
  readonly label: string;
  /** The type of container: "server", "cluster", "pool", "site" or "array". Groups nest by `inside`. */
  readonly shape: 'server' | 'cluster' | 'pool' | 'site' | 'array' | 'filer' | 'tier' | 'frame';
  /** The candidate parent groups, best first. The first candidate that is drawn becomes the parent. */
  readonly inside: readonly ElementId[];
  readonly order: number;
  readonly layer?: string;
  /** The prefix for the DOT names of this group and its subgroups: "gfs" gives gfs0, gfs1, gfs2. It tells no more than the label. */
  readonly stem?: string;
  /** Draws the group even if all its contents are drawn in other groups. */
  readonly keepEmpty?: boolean;
  /** The color that the author chose, as #rrggbb. */
  readonly tint?: string;
}

/** A leaf node of the diagram: a disk, mount, service, LUN or switch, or a box of the author. */
export interface DiagramBox {
  readonly part: 'box';
  readonly elementId: ElementId;
  readonly label: string;
  /** The name in sentences, if the label is not suited to them. */
  readonly name?: string;
  /** Read by screen readers, but not drawn: size, path, address. */
  readonly detail?: string;
  readonly shape:
    | 'disk'
    | 'service'
    | 'mount'
    | 'lun'
    | 'export'
    | 'volume'
    | 'controller'
    | 'switch'
    | 'network'
    | 'fence'
    | 'quorum'
    | 'address'
    | 'box';
  /** For the shape `box`: the symbol beside the label, and the lines below it. */
  readonly icon?: Icon;
  readonly description?: readonly string[];
  /** The color that the author chose, as #rrggbb. */
  readonly tint?: string;
  readonly inside: readonly ElementId[];
  /** The server that the element runs on. It is drawn inside that server in an overview, and otherwise beside it, as in the Kolab documentation. */
  readonly home?: ElementId;
  readonly order: number;
  readonly layer?: string;
}

/** A relation between two drawn parts. An end may be a group. */
export interface DiagramArrow {
  readonly part: 'arrow';
  /** The element that the arrow represents: a replica, a mount or a path. */
  readonly elementId: ElementId;
  /** Distinguishes several arrows of one element. */
  readonly key?: string;
  readonly from: ElementId;
  readonly to: ElementId;
  /** If an end is not drawn, the stand-in on this server is used. Stand-ins can differ by server. */
  readonly serverId?: ElementId;
  readonly label?: string;
  /** The usual label, if the author has replaced it. */
  readonly originalLabel?: readonly string[];
  /** What is replicated, for sentences: "DRBD r0". */
  readonly subject?: string;
  readonly heads: 'forward' | 'both' | 'none';
  readonly meaning: 'replication' | 'use' | 'path' | 'access' | 'dependency' | 'plain' | 'member';
  /** The line style that the author chose for a plain arrow. */
  readonly line?: LineStyle;
  /** The author's color as #rrggbb, and where the author has put the label, from 0 at the start to 1 at the end. */
  readonly tint?: string | undefined;
  readonly labelAt?: number | undefined;
  /** For each end, the elements that take its place if it is not drawn, nearest first. */
  readonly fallbacks?: readonly [from: readonly ElementId[], to: readonly ElementId[]];
  /** The line leads from a frame to a member that the frame cannot surround. */
  readonly isSplitMember?: boolean;
  /** End the arrow at the border of this group instead of the box itself. */
  readonly toBorderOf?: ElementId;
  /** The link is interrupted although both ends may work, as when a replication network is down. */
  readonly isCut?: boolean;
  /** The ends are peers, so the arrow does not put them in different ranks. */
  readonly sideBySide?: boolean;
  /** Reversed for the layout only, which puts `from` on the far side. The arrowhead stays at `to`. */
  readonly turned?: boolean;
  readonly layer?: string;
}

/** An invisible constraint that keeps two boxes of a group in a column, the first above the second. */
export interface DiagramStack {
  readonly part: 'stack';
  readonly elementIds: readonly [ElementId, ElementId];
}

/** Invisible space below a box, so that neighboring groups have equal height. */
export interface DiagramFiller {
  readonly part: 'filler';
  readonly groupId: ElementId;
  readonly below: ElementId;
  readonly layer?: string;
}

import type { ElementId } from '#core/model/element.ts';
import type { Icon } from './icon.ts';
import type { RowState } from './rowState.ts';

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
  /** Unique in the diagram. It is the element's id, unless `of` is set. */
  readonly elementId: ElementId;
  /** The element, if it has several boxes: one for each volume, or for each server that it can run on. */
  readonly of?: ElementId;
  /** The element could run on this server, but does not now. */
  readonly isStandby?: boolean;
  readonly label: string;
  /** The lines below the label: what a disk holds, the type of a volume, or the author's description. */
  readonly description?: readonly string[];
  /** The states of what it holds. */
  readonly states?: readonly RowState[];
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
    | 'resource'
    | 'controller'
    | 'switch'
    | 'network'
    | 'fence'
    | 'quorum'
    | 'address'
    | 'box';
  /** For the shape `box`: the author's symbol. */
  readonly icon?: Icon;
  /** The color that the author chose, as #rrggbb. */
  readonly tint?: string;
  readonly inside: readonly ElementId[];
  /** Its SVG id starts with `group`, as in the workbench style. */
  readonly isGroup?: boolean;
  /** The box is at the top of its server. */
  readonly isOnTop?: boolean;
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
  /** What is replicated: "DRBD r0". */
  readonly subject?: string;
  /** The replicas or bricks that it joins. The lines of a mesh lead from its source to each other member, and any others form a chain. */
  readonly set?: { readonly id: string; readonly isMesh: boolean };
  /** The color of a network or fabric. */
  readonly color?: number | string | undefined;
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
  /** The link is interrupted although both ends may work, as when a replication network is down. */
  readonly isCut?: boolean;
  readonly layer?: string;
}

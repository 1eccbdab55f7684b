import type { Grid } from '#core/model/grid.ts';

/** A position in points (1/72 inch), with y increasing downward. */
export type Point = readonly [x: number, y: number];

/** An index into a point. */
export type Axis = 0 | 1;

export type Range = readonly [start: number, end: number];

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends Size {
  readonly x: number;
  readonly y: number;
}

/** The id of the container of all top-level nodes. */
export const PAGE = '';

/** A box or frame. The size of a frame is its least size. */
export interface LayoutNode extends Size {
  readonly id: string;
  readonly parentId: string;
  readonly frame?: NodeFrame | undefined;
  readonly hasRows?: boolean;
  /** Neighbors with the same value and a similar size get one size. */
  readonly like?: string | undefined;
  /** How far the node is below the top of its peers, so that a line between their rows is straight. */
  readonly drop?: number;
  /** Nodes with the same value are side by side in their given order, or stacked. */
  readonly peers?: string | undefined;
  readonly isStacked?: boolean;
  /** Such nodes keep their given order within a rank. */
  readonly keepsOrder?: boolean;
  /** Makes the node the label of a network. The line of a local one runs below the label, and any other starts at its right. */
  readonly bus?: { readonly labelWidth: number; readonly isLocal: boolean };
  /** The containers around the node that are not drawn, innermost first. It takes their place in a stored grid. */
  readonly hiddenIds?: readonly string[];
  /** The rank that follows from `view.positions`. */
  readonly rank?: number | undefined;
}

export interface NodeFrame {
  readonly padding: number;
  /** The padding at the top, which includes the title. */
  readonly top: number;
  readonly title: Size;
  /** The content of a decoration is placed as if the frame were not there. */
  readonly role?: 'decoration' | undefined;
}

export interface LayoutEdge {
  readonly id: string;
  readonly ends: readonly [from: string, to: string];
  /** For each end, the row at which a horizontal line should meet it, from the top of the node. */
  readonly rows?: readonly [Range, Range] | undefined;
  readonly label?: Size | undefined;
  /** Replaces the label if the line does not run straight between the rows. */
  readonly detourLabel?: Size | undefined;
  /** The label has two lines, and a horizontal edge can run between them. */
  readonly isLabelSplit?: boolean;
  /** Where the author wants the label, from 0 at the first end to 1 at the second. */
  readonly labelAt?: number | undefined;
  /** The end is ranked before the start. */
  readonly isReversed?: boolean;
  readonly isReplication?: boolean;
  /** Edges with the same value have the same target, and may merge on their way. */
  readonly bundle?: string | undefined;
}

/** All that the layout knows of a diagram: sizes, but no text, state or color. */
export interface LayoutGraph {
  /** A frame comes before its content. */
  readonly nodes: readonly LayoutNode[];
  readonly edges: readonly LayoutEdge[];
  readonly direction: 'LR' | 'TB';
  /** Lines run diagonally where nothing is in their way. */
  readonly hasDiagonals: boolean;
  /** What the author has placed. */
  readonly grid?: Grid | undefined;
  /** The width at which automatic rows wrap. */
  readonly maxWidth?: number | undefined;
  /** The gaps within rows are narrow. */
  readonly isTight?: boolean;
}

export interface Route {
  /** The corners, from the border of the first end to that of the second. */
  readonly points: readonly Point[];
  readonly joinsRows: boolean;
  readonly label?: Rect | undefined;
}

/** How the children of the page or of a frame are arranged. */
export interface Content {
  readonly grid: Grid;
  /** The grid without the networks that follow their servers. */
  readonly movable: Grid;
  /** The undrawn containers that its children stand for. */
  readonly hiddenIds: readonly string[];
  /** True if the author's grid decides. */
  readonly isPlaced: boolean;
  readonly role: NodeFrame['role'];
}

/** The placed geometry that the pane and every export draw, by node or edge id. */
export interface Layout extends Size {
  readonly rects: ReadonlyMap<string, Rect>;
  readonly routes: ReadonlyMap<string, Route>;
  readonly contents: ReadonlyMap<string, Content>;
}

/** Graphviz's answer for one container: the numbers of its units, rank by rank. */
export type Ranking = readonly (readonly number[])[];

/** Rankings by their DOT text. */
export type Rankings = ReadonlyMap<string, Ranking>;

import type { DotEdge } from '#formats/dot/dotGraph.ts';

/** What nodes, frames and edges have in common. */
export interface SketchItem {
  /** Identifies the item in messages, and among the recognized parts of a graph. */
  readonly place: string;
  /** The lines of its labels, including blank ones. */
  readonly lines: readonly string[];
  /** The words of its `class` attribute. */
  readonly classes: readonly string[];
  /** As #rrggbb. Absent for black, white and transparent. */
  readonly color: string | undefined;
  /** The attributes that affect how Graphviz draws it, and that a design has no field for. */
  readonly unkept: readonly string[];
}

export interface SketchFrame extends SketchItem {
  readonly parent: SketchFrame | undefined;
}

export interface SketchNode extends SketchFrame {
  readonly shape: string;
  /** The path of its image, which is never opened. Empty if it has none. */
  readonly image: string;
  /** The text of the field at a port. Empty if there is none. */
  textAt(port: string): string;
}

export interface SketchEdge extends SketchItem {
  readonly source: DotEdge;
  /** A node or a frame. Undefined for an invisible node. With one arrowhead, `to` is the end that has it. */
  readonly from: SketchFrame | undefined;
  readonly to: SketchFrame | undefined;
  readonly heads: 'forward' | 'both' | 'none';
  readonly line: 'solid' | 'dashed' | 'dotted' | 'bold';
}

/** Everything that is visible in a graph, without any interpretation. */
export interface Sketch {
  readonly name: string;
  readonly label: string;
  readonly direction: 'LR' | 'TB';
  readonly unkept: readonly string[];
  /** Each frame is listed after the frames around it. */
  readonly frames: readonly SketchFrame[];
  readonly nodes: readonly SketchNode[];
  readonly edges: readonly SketchEdge[];
}

export function nodePlace(name: string): string {
  return `node "${name}"`;
}

export function framePlace(name: string): string {
  return `subgraph "${name}"`;
}

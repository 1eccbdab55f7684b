import type { DotAttributes } from '#formats/dot/dotAst.ts';
import type { Diagram } from '../model/diagram.ts';
import type { Leaf, Line } from './outline.ts';

export interface PlannedNode extends Leaf {
  /** The attributes that steer its layout. */
  readonly attributes?: DotAttributes;
  /** The frame that it is written directly before. By default, it precedes all frames. */
  readonly before?: string;
  /** A node of the same frame whose rank it shares. */
  readonly beside?: string;
}

/** An edge between two nodes. It is invisible unless it draws a line. */
export interface PlannedEdge {
  readonly tail: string;
  readonly head: string;
  readonly attributes: DotAttributes;
  readonly line?: Line;
  /** It passes above other nodes of its rank. */
  readonly isArc?: boolean;
  /** It runs from the end of its line to the start. */
  readonly isTurned?: boolean;
}

/** What steers Graphviz's layout of a diagram. */
export interface DotPlan {
  readonly direction: Diagram['direction'];
  /** True if the edges specify the ranks across frames, which takes `newrank`. */
  readonly isRanked: boolean;
  readonly nodes: readonly PlannedNode[];
  readonly edges: readonly PlannedEdge[];
  /** Where the titles of frames are, if not at the top center. */
  readonly titles?: ReadonlyMap<string, DotAttributes>;
}

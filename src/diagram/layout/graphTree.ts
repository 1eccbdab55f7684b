import { memoize } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { PAGE, type LayoutEdge, type LayoutGraph, type LayoutNode } from './layout.ts';

/** An edge in the innermost container around both its ends. */
export interface LiftedEdge {
  readonly edge: LayoutEdge;
  readonly containerId: string;
  /** The children of the container that are or hold the ends. They are the same for a loop, and for an edge between a frame and its content. */
  readonly children: readonly [string, string];
}

/** The nesting of a graph. */
export interface GraphTree {
  /** The frames from the inside out, and then the page. */
  readonly containerIds: readonly string[];
  readonly edges: readonly LiftedEdge[];
  nodeOf(id: string): LayoutNode;
  /** The place of a node in the graph's list. */
  indexOf(id: string): number;
  childrenOf(id: string): readonly LayoutNode[];
  /** A node and the frames around it, outermost first. */
  pathTo(id: string): readonly string[];
  edgesIn(containerId: string): readonly LiftedEdge[];
}

const PAGE_NODE: LayoutNode = { id: PAGE, parentId: PAGE, width: 0, height: 0 };

export const graphTree = memoize((graph: LayoutGraph): GraphTree => {
  const { nodes } = graph;
  const indexes = new Map(nodes.map(({ id }, at) => [id, at]));
  const children = groupBy(nodes, ({ parentId }) => parentId);
  const paths = new Map<string, readonly string[]>();
  const pathTo = (id: string): readonly string[] => paths.get(id) ?? [];
  for (const { id, parentId } of nodes) paths.set(id, [...pathTo(parentId), id]);
  const edges = graph.edges.map((edge): LiftedEdge => {
    const [from, to] = [pathTo(edge.ends[0]), pathTo(edge.ends[1])];
    let depth = 0;
    while (from[depth] === to[depth] && depth + 1 < Math.min(from.length, to.length)) depth += 1;
    return { edge, containerId: from[depth - 1] ?? PAGE, children: [from[depth] ?? PAGE, to[depth] ?? PAGE] };
  });
  const lifted = groupBy(edges, ({ containerId }) => containerId);
  return {
    containerIds: [PAGE, ...nodes.flatMap(({ id, frame }) => (frame ? [id] : []))].reverse(),
    edges,
    nodeOf: (id) => nodes[indexes.get(id) ?? -1] ?? PAGE_NODE,
    indexOf: (id) => indexes.get(id) ?? -1,
    childrenOf: (id) => children.get(id) ?? [],
    pathTo,
    edgesIn: (id) => lifted.get(id) ?? [],
  };
});

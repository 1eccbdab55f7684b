import type { DotEdge, DotGraph, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { isInvisible } from '../dotFacts.ts';
import { isMarked } from '../ownClasses.ts';

/** The `cluster` subgraphs of a graph, and for each subgraph and node the clusters that contain it, innermost first. */
export interface Nesting {
  readonly clusters: ReadonlyMap<DotSubgraph, readonly DotSubgraph[]>;
  readonly nodes: ReadonlyMap<string, readonly DotSubgraph[]>;
}

/** By default, plain frames and tiers do not count. */
export function nestingOf(graph: DotGraph, counts = (cluster: DotSubgraph): boolean => !isMarked(cluster)): Nesting {
  const clusters = new Map<DotSubgraph, readonly DotSubgraph[]>();
  const nodes = new Map<string, readonly DotSubgraph[]>();
  const visit = (subgraph: DotSubgraph, outer: readonly DotSubgraph[]): void => {
    const isCluster = subgraph.name.startsWith('cluster') && counts(subgraph);
    if (isCluster) clusters.set(subgraph, outer);
    const around = isCluster ? [subgraph, ...outer] : outer;
    for (const name of subgraph.nodes) nodes.set(name, around);
    for (const inner of subgraph.subgraphs) visit(inner, around);
  };
  for (const subgraph of graph.subgraphs) visit(subgraph, []);
  return { clusters, nodes };
}

export interface EdgeEnd {
  readonly node: string;
  /** The subgraph at whose border the edge ends; empty if there is none. */
  readonly border: string;
}

/** A visible edge, oriented so that `to` is the end with the arrowhead. */
export interface VisibleEdge {
  readonly from: EdgeEnd;
  readonly to: EdgeEnd;
  readonly heads: 'forward' | 'both' | 'none';
  /** The label as written in DOT. */
  readonly label: string;
  readonly place: string;
  readonly source: DotEdge;
}

export function visibleEdges(graph: DotGraph): VisibleEdge[] {
  return graph.edges.filter((edge) => !isInvisible(edge.attributes)).map(readEdge);
}

/** The label of an edge, or the one that its author has replaced. */
export function edgeLabelOf({ attributes: { original, label, xlabel, taillabel = '' } }: DotEdge): string {
  return original ? original.trimStart() : label || xlabel || taillabel;
}

function readEdge(source: DotEdge): VisibleEdge {
  const { tail, head, attributes } = source;
  const endOf = (node: string, side: 'tail' | 'head'): EdgeEnd => ({
    node,
    border: attributes[`l${side}`] ?? '',
  });
  const [start, end] = [endOf(tail, 'tail'), endOf(head, 'head')];
  const dir = attributes['dir'];
  return {
    from: dir === 'back' ? end : start,
    to: dir === 'back' ? start : end,
    heads: dir === 'both' || dir === 'none' ? dir : 'forward',
    label: edgeLabelOf(source),
    place: `edge "${tail}" -> "${head}"`,
    source,
  };
}

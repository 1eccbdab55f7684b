import type { DotGraph, DotSubgraph } from '#formats/dot/dotGraph.ts';

type Attributes = Readonly<Record<string, string>>;

/** The classes with which Quorate's exports mark what is not storage. */
const CLASSES = new Set(['box', 'frame', 'tier', 'arrow', 'dependency', 'member']);

export function classesOf(attributes: Attributes): string[] {
  return (attributes['class'] ?? '').split(/\s+/).filter((word) => word !== '');
}

/** True for a graph that has the class of a look. Releases up to 0.5.0 wrote none. */
export function isPicture({ attributes }: DotGraph): boolean {
  return attributes['class'] === 'modern' || attributes['class'] === 'kolab';
}

export function isMarkedAsSketch(classes: readonly string[]): boolean {
  return CLASSES.has(classes[0] ?? '');
}

/** True for a subgraph of `withoutMarkedSketch` that is a plain frame or a tier. The import of storage looks through it. */
export function isMarked({ attributes }: { readonly attributes: Attributes }): boolean {
  return isMarkedAsSketch(classesOf(attributes));
}

/** The graph without the nodes and edges that are marked as boxes, tiers or arrows, so that none is taken for storage. */
export function withoutMarkedSketch(graph: DotGraph): DotGraph {
  const boxes = new Set(graph.nodes.filter(isMarked).map(({ name }) => name));
  // Graphviz omits the attributes that a subgraph inherits.
  const strip = (subgraph: DotSubgraph, inherited: Attributes): DotSubgraph => {
    const attributes = { ...inherited, ...subgraph.attributes };
    return {
      ...subgraph,
      attributes,
      nodes: subgraph.nodes.filter((name) => !boxes.has(name)),
      subgraphs: subgraph.subgraphs.map((inner) => strip(inner, isMarked({ attributes }) ? attributes : {})),
    };
  };
  return {
    ...graph,
    nodes: graph.nodes.filter(({ name }) => !boxes.has(name)),
    edges: graph.edges.filter((edge) => !isMarked(edge) && !boxes.has(edge.tail) && !boxes.has(edge.head)),
    subgraphs: graph.subgraphs.map((subgraph) => strip(subgraph, {})),
  };
}

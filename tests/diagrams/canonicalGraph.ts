import type { DotGraph, DotSubgraph } from '../../src/formats/dot/dotGraph.ts';
import { readDotText } from '../../src/formats/dot/dotText.ts';

type Attributes = Readonly<Record<string, string>>;

/** A graph in terms of what a reader sees; equal for two graphs that differ only in names, order and layout hints. */
export interface CanonicalGraph {
  readonly graph: Attributes;
  readonly clusters: readonly unknown[];
  readonly nodes: readonly string[];
  readonly edges: readonly string[];
}

const NODE_ATTRIBUTES = ['label', 'color', 'style', 'shape', 'fillcolor'] as const;
const CLUSTER_ATTRIBUTES = ['label', 'style', 'color'] as const;
const EDGE_ATTRIBUTES = ['label', 'style', 'color'] as const;

/** Nodes are known by cluster, label, color and style; edges by where they appear to start and end; clusters by label and what is in them. */
export function canonicalGraph(graph: DotGraph): CanonicalGraph {
  const homes = new Map<string, string>();
  const clusterLabels = new Map<string, string>();
  for (const subgraph of graph.subgraphs) settle(subgraph, '', homes, clusterLabels);
  const isVisible = ({ attributes }: { readonly attributes: Attributes }): boolean => attributes['style'] !== 'invis';
  const nodes = new Map(
    graph.nodes.filter(isVisible).map(({ name, attributes }) => {
      const label = readDotText(attributes['label'] ?? '\\N', { name, graph: graph.name });
      const seen = pick({ ...attributes, label }, NODE_ATTRIBUTES);
      return [name, `${homes.get(name) || '/'} ${JSON.stringify(seen)}`] as const;
    }),
  );
  const edges = graph.edges.filter(isVisible).map(({ tail, head, attributes }) => {
    const endAt = (node: string, border: string): string =>
      (graph.attributes['compound'] === 'true' ? clusterLabels.get(attributes[border] ?? '') : undefined) ??
      nodes.get(node)!;
    const [dir, ends] = [attributes['dir'] || 'forward', [endAt(tail, 'ltail'), endAt(head, 'lhead')]];
    const ordered = dir === 'forward' ? ends : dir === 'back' ? ends.reverse() : ends.sort();
    return JSON.stringify([ordered, dir.replace('back', 'forward'), pick(attributes, EDGE_ATTRIBUTES)]);
  });
  return {
    graph: { name: graph.name },
    clusters: describe(graph.subgraphs, nodes, homes, ''),
    nodes: [...nodes.values()].sort(),
    edges: edges.sort(),
  };
}

function isCluster(subgraph: DotSubgraph): boolean {
  return subgraph.name.startsWith('cluster');
}

function pathOf(subgraph: DotSubgraph, outer: string): string {
  return isCluster(subgraph) ? `${outer}/${subgraph.attributes['label'] ?? ''}` : outer;
}

/** A node is drawn in the innermost cluster in which it is met first. */
function settle(subgraph: DotSubgraph, outer: string, homes: Map<string, string>, labels: Map<string, string>): void {
  const path = pathOf(subgraph, outer);
  if (isCluster(subgraph)) labels.set(subgraph.name, path);
  for (const inner of subgraph.subgraphs) settle(inner, path, homes, labels);
  for (const name of subgraph.nodes) if (!homes.has(name)) homes.set(name, path);
}

function describe(
  subgraphs: readonly DotSubgraph[],
  nodes: ReadonlyMap<string, string>,
  homes: ReadonlyMap<string, string>,
  outer: string,
): unknown[] {
  const described = subgraphs.flatMap((subgraph): unknown[] => {
    const path = pathOf(subgraph, outer);
    const inner = describe(subgraph.subgraphs, nodes, homes, path);
    if (!isCluster(subgraph)) return inner;
    const members = [...nodes].filter(([name]) => homes.get(name) === path).map(([, node]) => node);
    return [{ path, attributes: pick(subgraph.attributes, CLUSTER_ATTRIBUTES), members: members.sort(), inner }];
  });
  return described.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
}

/** The named attributes that have a value; an empty one says nothing. */
function pick(attributes: Attributes, names: readonly string[]): Attributes {
  return Object.fromEntries(names.flatMap((name) => (attributes[name] ? [[name, attributes[name]] as const] : [])));
}

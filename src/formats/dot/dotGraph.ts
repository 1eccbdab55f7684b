import type { DotAst, DotAttributes, DotStatement } from './dotAst.ts';

type Attributes = Readonly<Record<string, string>>;

interface Scope {
  readonly node: Attributes;
  readonly edge: Attributes;
}

/** A subgraph while it is being filled. */
interface Open {
  readonly name: string;
  attributes: Attributes;
  readonly nodes: Set<string>;
  readonly subgraphs: Open[];
}

/**
 * Evaluates a DOT syntax tree into nodes with their effective attributes, edges and subgraphs. As in Graphviz, a node belongs to the cluster where
 * it first appears, even if an edge names it elsewhere.
 */
export function dotGraph(ast: DotAst): DotGraph {
  const nodes = new Map<string, Attributes>();
  const homes = new Map<string, Open | undefined>();
  const edges: DotEdge[] = [];
  const root: Open = { name: ast.name, attributes: {}, nodes: new Set(), subgraphs: [] };

  const meet = (name: string, open: readonly Open[], scope: Scope): void => {
    const [home, cluster] = [homes.get(name), open.findLast(isCluster)];
    if (!nodes.has(name)) nodes.set(name, scope.node);
    else if (cluster === home || (home && !open.includes(home))) return;
    homes.set(name, cluster);
    for (const subgraph of open) subgraph.nodes.add(name);
  };
  const walk = (statements: readonly DotStatement[], open: readonly Open[], outer: Scope): void => {
    let scope = outer;
    const here = open.at(-1) ?? root;
    for (const item of statements) {
      if (item.statement === 'assignment') here.attributes = assign(here.attributes, [[item.name, item.value]]);
      else if (item.statement === 'defaults') {
        if (item.of === 'graph') here.attributes = assign(here.attributes, item.attributes);
        else scope = { ...scope, [item.of]: assign(scope[item.of], item.attributes) };
      } else if (item.statement === 'node') {
        meet(item.name, open, scope);
        nodes.set(item.name, assign(nodes.get(item.name) ?? {}, item.attributes));
      } else if (item.statement === 'edge') {
        meet(item.tail, open, scope);
        meet(item.head, open, scope);
        edges.push({ tail: item.tail, head: item.head, attributes: assign(scope.edge, item.attributes) });
      } else if (item.statement === 'subgraph') {
        const inner: Open = { name: item.name ?? '', attributes: {}, nodes: new Set(), subgraphs: [] };
        here.subgraphs.push(inner);
        walk(item.statements, [...open, inner], scope);
      }
    }
  };
  walk(ast.statements, [], { node: {}, edge: {} });
  return {
    name: ast.name,
    attributes: root.attributes,
    nodes: [...nodes].map(([name, attributes]): DotNode => ({ name, attributes })),
    edges,
    subgraphs: root.subgraphs.map(close),
    ...(ast.isUndirected && { isUndirected: true }),
  };
}

/** True if Graphviz draws a frame around the subgraph. */
export function isCluster({ name, attributes }: Pick<DotSubgraph, 'name' | 'attributes'>): boolean {
  return /^cluster/i.test(name) || /^(true|yes|[1-9])/i.test(attributes['cluster'] ?? '');
}

/** Merges attributes into an object without a prototype, so that an attribute called `__proto__` is treated like any other. */
export function assign(before: Attributes, added: DotAttributes): Attributes {
  const merged = Object.assign(Object.create(null) as Record<string, string>, before);
  // A new label replaces the markup of the earlier one.
  for (const [name] of added) delete merged[`${name}:html`];
  for (const [name, value] of added) merged[name] = value;
  return merged;
}

function close(open: Open): DotSubgraph {
  return { name: open.name, attributes: open.attributes, nodes: [...open.nodes], subgraphs: open.subgraphs.map(close) };
}

/** A DOT graph as Graphviz's own parser read it: names, attributes and nesting, no layout. */
export interface DotGraph {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly nodes: readonly DotNode[];
  readonly edges: readonly DotEdge[];
  readonly subgraphs: readonly DotSubgraph[];
  readonly isUndirected?: boolean;
  /** What Graphviz makes of the graph's color names and HSV values, as #rrggbb or #rrggbbaa. The keys come from `colorsIn`. */
  readonly colors?: ReadonlyMap<string, string>;
}

export interface DotNode {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
}

export interface DotEdge {
  readonly tail: string;
  readonly head: string;
  readonly attributes: Readonly<Record<string, string>>;
}

export interface DotSubgraph {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly nodes: readonly string[];
  readonly subgraphs: readonly DotSubgraph[];
}

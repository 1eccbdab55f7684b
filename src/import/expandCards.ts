import { HTML_LABEL } from '../formats/dot/dotAst.ts';
import type { DotEdge, DotGraph, DotNode, DotSubgraph } from '../formats/dot/dotGraph.ts';

/** A row of a card in a DOT export of the workbench style. */
interface Row {
  /** The name of the node that replaces it. */
  readonly name: string;
  readonly section: string;
  readonly label: string;
  readonly details: readonly string[];
}

const ROW = /<td port="(disk|mount|service)(\d+)"[^<>]*>([^<>]*)<br\/><font[^<>]*>([^<>]*)</g;

/**
 * Rewrites a DOT export of the workbench style into the form that the kinds import: a cluster for each server with a node
 * for each disk, services outside it, and an edge from each mount of a GlusterFS volume to the pool. Other graphs are
 * returned unchanged.
 */
export function expandCards(graph: DotGraph): DotGraph {
  const servers = new Map(
    graph.nodes.filter((node) => node.attributes['class'] === 'server').map((node) => [node.name, node]),
  );
  if (servers.size === 0) return graph;
  const volumes = new Map<string, string>(
    graph.nodes.flatMap((node) =>
      titleOf(node).startsWith('Volume ') && !servers.has(node.name)
        ? [[`on ${titleOf(node)}`, node.name] as const]
        : [],
    ),
  );
  const [nodes, edges, frames] = [[] as DotNode[], [] as DotEdge[], new Map<string, DotSubgraph>()];
  const rowsOn = new Map([...servers].map(([name, node]) => [name, rowsOf(node)]));
  for (const [name, node] of servers) {
    const rows = rowsOn.get(name) ?? [];
    const inside: string[] = [];
    const add = (row: Row, target: string | undefined): void => {
      nodes.push({
        name: row.name,
        attributes: { label: row.label, ...(row.section === 'disk' && { shape: 'cylinder' }) },
      });
      if (row.section !== 'service') inside.push(row.name);
      if (target !== undefined) edges.push({ tail: row.name, head: target, attributes: {} });
    };
    for (const row of rows.filter(({ details }) => !details.includes('standby'))) {
      const volume = volumes.get(sourceOf(row));
      const pool = graph.edges.find((edge) => edge.tail === volume)?.head ?? '';
      const brick = rowsOn.get(pool)?.find(({ details }) => details.includes('brick'));
      if (row.section === 'disk') add(row, undefined);
      else if (row.section === 'service') add(row, diskUnder(row, rows)?.name);
      else if (brick) add(row, brick.name);
    }
    frames.set(name, { name: `cluster_${name}`, attributes: { label: titleOf(node) }, nodes: inside, subgraphs: [] });
  }
  const replaced = new Set([...servers.keys(), ...volumes.values()]);
  const betweenRows = graph.edges.flatMap(({ tail, head, attributes }): DotEdge[] => {
    const [from, to] = [attributes['tailport'], attributes['headport']].map((port) => /^disk\d+/.exec(port ?? '')?.[0]);
    if (from === undefined || to === undefined) return [];
    return [
      {
        tail: `${tail}:${from}`,
        head: `${head}:${to}`,
        attributes: { ...attributes, label: attributes['xlabel'] ?? '' },
      },
    ];
  });
  const framed = new Set(graph.subgraphs.flatMap((subgraph) => subgraph.nodes));
  const rebuild = (subgraph: DotSubgraph): DotSubgraph[] => {
    const deeper = new Set(subgraph.subgraphs.flatMap((inner) => inner.nodes));
    const own = subgraph.nodes.flatMap((name) => (deeper.has(name) ? [] : (frames.get(name) ?? [])));
    const subgraphs = [...own, ...subgraph.subgraphs.flatMap(rebuild)];
    // A frame around peers that only share an edge represents nothing.
    return subgraph.name.endsWith('~peers') ? subgraphs : [{ ...subgraph, nodes: [], subgraphs }];
  };
  return {
    ...graph,
    nodes: [...nodes, ...graph.nodes.filter((node) => !replaced.has(node.name))],
    edges: [...betweenRows, ...edges],
    subgraphs: [
      ...[...frames].flatMap(([name, frame]) => (framed.has(name) ? [] : [frame])),
      ...graph.subgraphs.flatMap(rebuild),
    ],
  };
}

function titleOf({ attributes }: DotNode): string {
  return /<b>([^<>]*)<\/b>/.exec(attributes[HTML_LABEL] ?? '')?.[1] ?? '';
}

function rowsOf({ name, attributes }: DotNode): Row[] {
  return [...(attributes[HTML_LABEL] ?? '').matchAll(ROW)].flatMap(
    ([, section = '', slot = '', label = '', details = '']) =>
      label.trim() === '' ? [] : [{ name: `${name}:${section}${slot}`, section, label, details: details.split(' · ') }],
  );
}

function sourceOf({ details }: Row): string {
  return details.find((detail) => detail.startsWith('on ')) ?? '';
}

/** The disk that a service uses, directly or through a mount. */
function diskUnder(service: Row, rows: readonly Row[]): Row | undefined {
  const usedBy = (user: Row | undefined, section: string): Row | undefined =>
    user &&
    rows.find((row) => row.section === section && [row.label, ...row.details].includes(sourceOf(user).slice(3)));
  return usedBy(usedBy(service, 'mount') ?? service, 'disk');
}

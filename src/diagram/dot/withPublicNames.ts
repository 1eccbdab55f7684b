import type { DotAst, DotStatement } from '#formats/dot/dotAst.ts';
import type { Diagram } from '../model/diagram.ts';
import { publicIds } from '../model/publicIds.ts';

/** For a graph whose nodes and clusters are named after the ids of their parts: applies `publicIds` to these names. */
export function withPublicNames(graph: DotAst, diagram: Diagram): DotAst {
  const publicId = publicIds(diagram, graph.statements.map(textOf).join(' '));
  const clusterOf = (name: string): string => name.replace(/(?<=^cluster_).*/, publicId);
  const rename = (one: DotStatement): DotStatement => {
    if (one.statement === 'node') return { ...one, name: publicId(one.name) };
    if (one.statement === 'subgraph')
      return { ...one, ...(one.name && { name: clusterOf(one.name) }), statements: one.statements.map(rename) };
    if (one.statement !== 'edge') return one;
    const attributes = one.attributes.map(
      ([name, value]) => [name, name === 'ltail' || name === 'lhead' ? clusterOf(value) : value] as const,
    );
    return { ...one, tail: publicId(one.tail), head: publicId(one.head), attributes };
  };
  return { ...graph, statements: graph.statements.map(rename) };
}

/** The text of the nodes and clusters in a statement. */
function textOf(one: DotStatement): string {
  if (one.statement === 'subgraph') return one.statements.map(textOf).join(' ');
  if (one.statement === 'assignment') return one.name === 'label' ? one.value : '';
  if (one.statement !== 'node') return '';
  return one.html?.replace(/<[^>]*>/g, ' ') ?? new Map(one.attributes).get('label') ?? '';
}

import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import type { DotGraph, DotNode, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { readDotText } from '#formats/dot/dotText.ts';
import { accessByColor, isInvisible, isReplicationLabel, textOf } from '../dotFacts.ts';
import type { ImportProblem } from '../draft.ts';
import { enclosing, type DrawnLink, type DrawnPart, type DrawnTopology } from './drawnTopology.ts';
import { nestingOf, visibleEdges, type EdgeEnd, type VisibleEdge } from './graphParts.ts';
import { inferRoles, type Box } from './inferRoles.ts';

/** `picture` is the result of `expandPicture`, and `docs` the form of releases up to 0.5.0. The old styles are those of 0.1.0, which wrote no `class`. */
type BoxStyle = 'picture' | 'docs' | 'old-docs' | 'old-workbench';

/** Reads a Quorate DOT file in which each machine is a subgraph and each of its components is a node. */
export function readBoxes(source: DotGraph, style: BoxStyle): DrawnTopology {
  const { rankdir = '', direction: stated, newrank } = source.attributes;
  const isSideways = /^(LR|RL)$/i.test(rankdir);
  const direction = isSideways || stated === 'LR' ? 'LR' : 'TB';
  const isBottomUp = isSideways && (style === 'old-workbench' || newrank === 'true');
  const graph = isBottomUp ? inDrawnOrder(source, style) : source;
  const nesting = nestingOf(graph);
  const edges = visibleEdges(graph).map((edge) => ({ ...edge, label: textOf(edge.label, '', graph.name) }));
  const boxes = graph.nodes
    .filter((node) => !isInvisible(node.attributes))
    .map((node) => ({ node, around: nesting.nodes.get(node.name) ?? [], ...readLabel(node, graph, style) }));
  const roles = inferRoles({ boxes, edges, nesting, expectsClasses: !style.startsWith('old') });
  const problems: ImportProblem[] = [...roles.problems];

  const frames = new Map<string, DrawnPart>();
  const partsOf = (around: readonly DotSubgraph[]): DrawnPart[] => around.flatMap(({ name }) => frames.get(name) ?? []);
  for (const [subgraph, around] of nesting.clusters) {
    const title = textOf(subgraph.attributes['label'] ?? '', subgraph.name, graph.name);
    const name = style === 'old-workbench' ? title.replace(/ \((active|passive|failed|fenced)\)$/, '') : title;
    const place = `subgraph "${subgraph.name}"`;
    frames.set(subgraph.name, { role: roles.ofFrame(subgraph), name, place, details: [], within: partsOf(around) });
  }
  const nodes = new Map(
    boxes.map((box): [string, DrawnPart] => {
      const { node, name, details, around } = box;
      const place = `node "${node.name}"`;
      const { problem, standbys } = style === 'picture' ? node.attributes : {};
      if (problem) problems.push({ place, message: problem });
      const part = { role: roles.ofBox(box), name, place, details, within: partsOf(around) };
      const servers = standbys?.split('\n').flatMap((one) => frames.get(one) ?? []);
      return [node.name, servers ? { ...part, standbys: servers } : part];
    }),
  );
  const partAt = ({ node, border }: EdgeEnd, edge: VisibleEdge): DrawnPart | undefined => {
    const frame = frames.get(border);
    // An arrow to a volume stops at the border of the pool. In the docs style, it names one of the volume's bricks or ends at it.
    const isBrick = frame?.role === 'pool' && edge.heads === 'forward' && style.endsWith('docs');
    return isBrick ? nodes.get(edge.source.attributes['brick'] || node) : (frame ?? nodes.get(node));
  };
  const links = edges.flatMap((edge): DrawnLink[] => {
    const [from, to] = [partAt(edge.from, edge), partAt(edge.to, edge)];
    const { label, place, heads, source: drawn } = edge;
    if (!from || !to) {
      problems.push({ place, message: 'The edge ends at an invisible node and was not imported.' });
      return [];
    }
    const isDrbdOnly = style.startsWith('old') && graph.name === 'drbd' && !enclosing(from, 'pool');
    const meaning = meaningOf(edge, from.role === 'disk' && to.role === 'disk', isDrbdOnly);
    return [{ meaning, from, to, isTwoWay: heads === 'both', label, place, source: drawn }];
  });
  problems.push(...contradictingColors(boxes, nodes, links));
  return {
    name: graph.name,
    direction,
    titles: isTitledByRole(links) ? 'roles' : 'names',
    mayHaveClusters: graph.attributes['clusters'] !== 'none',
    parts: [...frames.values(), ...nodes.values()],
    links,
    problems,
  };
}

/** Left-to-right graphs list the subgraphs of a subgraph from the bottom up, and the old workbench style also its nodes. */
function inDrawnOrder(graph: DotGraph, style: BoxStyle): DotGraph {
  const turn = (one: DotSubgraph): DotSubgraph => ({ ...one, subgraphs: one.subgraphs.map(turn).reverse() });
  const nodes = style === 'old-workbench' ? graph.nodes.toReversed() : graph.nodes;
  return { ...graph, nodes, subgraphs: graph.subgraphs.map(turn) };
}

function readLabel(node: DotNode, graph: DotGraph, style: BoxStyle): Pick<Box, 'name' | 'details'> {
  const label = node.attributes['label'] ?? '\\N';
  if (style.endsWith('docs')) {
    const [name = '', ...details] = textOf(label, node.name, graph.name).split(/ (?=failover by .{1,40} \(assumed\)$)/);
    return { name, details };
  }
  const [name = '', ...rest] = readDotText(label, { name: node.name, graph: graph.name })
    .split('\n')
    .map((line) => line.slice(0, MAX_NAME_LENGTH));
  return { name, details: style === 'picture' ? rest : rest.flatMap((line) => line.split(', ')) };
}

function meaningOf({ heads, label }: VisibleEdge, joinsDisks: boolean, isDrbdOnly: boolean): DrawnLink['meaning'] {
  if (heads === 'none') return 'line';
  if (isReplicationLabel(label)) return 'replication';
  if (!joinsDisks || label !== '') return heads === 'both' ? 'line' : 'use';
  return heads === 'both' && !isDrbdOnly ? 'mirror' : 'replication';
}

function isTitledByRole(links: readonly DrawnLink[]): boolean {
  const replication = links.filter((link) => link.meaning === 'replication');
  const titleOf = (disk: DrawnPart): string => enclosing(disk, 'server')?.name ?? '';
  return (
    replication.some(({ from }) => titleOf(from) === 'Master') &&
    replication.every(({ from, to }) => [from, to].every((disk) => /^(Master|Slave)$/.test(titleOf(disk))))
  );
}

function contradictingColors(
  boxes: readonly Box[],
  nodes: ReadonlyMap<string, DrawnPart>,
  links: readonly DrawnLink[],
): ImportProblem[] {
  const isPrimary = new Map(
    links
      .filter((link) => link.meaning === 'replication')
      .flatMap(({ from, to, isTwoWay }) => [[to, isTwoWay === true] as const, [from, true] as const]),
  );
  return boxes.flatMap(({ node }) => {
    const part = nodes.get(node.name);
    const access = accessByColor(node.attributes['fillcolor'] ?? node.attributes['color'] ?? '');
    if (!part || access === undefined || isPrimary.get(part) !== (access === 'none')) return [];
    const message = 'The color of the disk contradicts the replication direction. The direction was used.';
    return [{ place: part.place, message }];
  });
}

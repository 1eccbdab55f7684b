import { groupBy } from '#core/model/groupBy.ts';
import type { DotGraph, DotNode, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { dotText } from '#formats/dot/dotText.ts';
import { labelLines } from '#formats/dot/labelLines.ts';

/** A box or frame of the picture. Its center and size are in points. */
interface Item {
  readonly node: DotNode;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Converts placed DOT, in which each shape and each line of text is a node, to a graph of labeled boxes, frames and arrows. A shape that lies around
 * others becomes their frame.
 */
export function fromPlacedDot(graph: DotGraph): DotGraph {
  // The further shapes of an item have its name and a number. A title can be an item of its own.
  const texts = groupBy(
    graph.nodes.filter(({ attributes }) => attributes['shape'] === 'none'),
    ({ name }) => ownerOf(name.replace(/ \d+$/, '')),
  );
  const labelOf = (id: string): string =>
    (texts.get(ownerOf(id)) ?? [])
      .flatMap(({ name, attributes }) => labelLines(attributes, 'label', { name, graph: graph.name }))
      .map((line) => dotText(line.trim()))
      .join('\\n');
  const items = graph.nodes
    .filter(({ name, attributes }) => /^(?:group|box)-/.test(name) && attributes['id'])
    .map(itemOf);
  // Frames are painted before their content.
  const parents = new Map(items.map((item, at) => [item, items.slice(0, at).findLast((one) => holds(one, item))]));
  const contents = groupBy(items, (item) => parents.get(item));
  const frames = new Set(items.filter((item) => contents.has(item)).map(({ node }) => node.name));
  const subgraphsIn = (parent: Item | undefined): DotSubgraph[] =>
    (contents.get(parent) ?? [])
      .filter((item) => contents.has(item))
      .map((frame) => ({
        name: `cluster_${frame.node.name}`,
        attributes: { class: 'frame', label: labelOf(frame.node.name) },
        nodes: [frame, ...(contents.get(frame) ?? [])].map(({ node }) => node.name),
        subgraphs: subgraphsIn(frame),
      }));
  return {
    name: graph.name,
    attributes: { label: labelOf('notes') },
    nodes: items.map(({ node: { name } }) => ({
      name,
      attributes: frames.has(name)
        ? { class: 'box border', style: 'invis' }
        : { class: 'box', shape: 'box', label: labelOf(name) },
    })),
    edges: graph.edges.flatMap(({ tail, head, attributes: { id, dir = 'forward', style = '' } }) =>
      id ? { tail, head, attributes: { class: 'arrow', label: labelOf(id), dir, style } } : [],
    ),
    subgraphs: subgraphsIn(undefined),
  };
}

function ownerOf(name: string): string {
  return name.replace(/^(?:group|box|caption)-/, '');
}

function itemOf(node: DotNode): Item {
  const { pos = '', width, height } = node.attributes;
  const [x = NaN, y = NaN] = pos.split(',').map(Number);
  return { node, x, y, width: 72 * Number(width), height: 72 * Number(height) };
}

/** The rows of a card touch its sides. */
const TOLERANCE = 1;

function holds(outer: Item, inner: Item): boolean {
  return (
    Math.abs(outer.x - inner.x) <= (outer.width - inner.width) / 2 + TOLERANCE &&
    Math.abs(outer.y - inner.y) <= (outer.height - inner.height) / 2 + TOLERANCE
  );
}

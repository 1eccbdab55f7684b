import { HTML_LABEL } from '#formats/dot/dotAst.ts';
import { assign, isCluster, type DotEdge, type DotGraph, type DotSubgraph } from '#formats/dot/dotGraph.ts';
import { CELL_SEPARATOR, labelLines, portTexts } from '#formats/dot/labelLines.ts';
import { isInvisible } from '../dotFacts.ts';
import { fontOf, stylesOf } from '../readPaint.ts';
import { classesOf } from '../ownClasses.ts';
import { readAppearance, type GraphInLook } from './readAppearance.ts';
import { framePlace, nodePlace, type Sketch, type SketchEdge, type SketchFrame, type SketchNode } from './sketch.ts';

type Attributes = Readonly<Record<string, string>>;

/** Reads the visible nodes, frames and edges of any graph. */
export function readSketch(graph: GraphInLook): Sketch {
  const { frames, homes, hints } = readFrames(graph);
  const nodes = new Map<string, SketchNode>();
  const borders = new Map<string, SketchFrame | undefined>();
  for (const { name, attributes } of graph.nodes) {
    if (!isInvisible(attributes)) nodes.set(name, readNode(name, attributes, homes.get(name), graph));
    else if (classesOf(attributes).includes('border')) borders.set(name, homes.get(name));
  }
  const isCompound = /^(true|yes|[1-9])/i.test(graph.attributes['compound'] ?? '');
  const around = (node: string, frame: string | undefined): SketchFrame | undefined => {
    let outer = frame ? homes.get(node) : undefined;
    while (outer && outer.place !== framePlace(frame ?? '')) outer = outer.parent;
    return outer;
  };
  // Graphviz ends an edge at a frame only if the frame holds that end and not the other.
  const endOf = (node: string, other: string, frame: string | undefined): SketchFrame | undefined =>
    (isCompound && !around(other, frame) ? around(node, frame) : undefined) ?? nodes.get(node) ?? borders.get(node);
  const edges = graph.edges
    .filter(({ attributes }) => !isInvisible(attributes))
    .map((edge) => {
      const { tail, head, attributes } = edge;
      const ends = [endOf(tail, head, attributes['ltail']), endOf(head, tail, attributes['lhead'])];
      return withFields(readEdge(edge, ends, graph), nodes);
    });
  const rankdir = (graph.attributes['rankdir'] ?? '').toUpperCase();
  return {
    name: graph.name,
    label: labelLines(graph.attributes, 'label', { name: graph.name, graph: graph.name }).join(' ').trim(),
    direction: directionOf(graph),
    unkept: [...unkeptOf(graph), ...(rankdir === 'RL' || rankdir === 'BT' ? [`rankdir=${rankdir}`] : []), ...hints],
    frames,
    nodes: [...nodes.values()],
    edges,
  };
}

function directionOf({ attributes }: DotGraph): Sketch['direction'] {
  return /^(LR|RL)$/i.test(attributes['rankdir'] ?? '') ? 'LR' : 'TB';
}

/** The reader adds `fontname=Arial` to a graph that has no font. */
function unkeptOf({ attributes, look }: GraphInLook): string[] {
  return Object.entries(attributes)
    .filter(([name, value]) => value !== '' && !/^(label(:html)?|rankdir|compound)$/.test(name))
    .flatMap(([name, value]) =>
      name === 'fontname' && (value === 'Arial' || fontOf(attributes) === look.font.name) ? [] : [name],
    );
}

interface Frames {
  readonly frames: SketchFrame[];
  /** The innermost frame around each node. */
  readonly homes: Map<string, SketchFrame>;
  /** The attributes of the subgraphs that are not drawn, such as `rank`. */
  readonly hints: Set<string>;
}

function readFrames(graph: GraphInLook): Frames {
  const found: Frames = { frames: [], homes: new Map(), hints: new Set() };
  const visit = (subgraph: DotSubgraph, inherited: Attributes, outer: SketchFrame | undefined): void => {
    const { name, nodes, subgraphs } = subgraph;
    const attributes = assign(inherited, Object.entries(subgraph.attributes));
    const lines = labelLines(attributes, 'label', { name, graph: name });
    const isDrawn = isCluster(subgraph) && !isInvisible(attributes) && (nodes.length > 0 || lines.join('') !== '');
    const look = readAppearance('frame', attributes, graph, subgraph.attributes);
    const frame = isDrawn ? { place: framePlace(name), lines, parent: outer, ...look } : undefined;
    if (frame) {
      found.frames.push(frame);
      for (const node of nodes) found.homes.set(node, frame);
    } else if (subgraph.attributes['rank']) found.hints.add('rank');
    for (const inner of subgraphs) visit(inner, attributes, frame ?? outer);
  };
  for (const subgraph of graph.subgraphs) visit(subgraph, graph.attributes, undefined);
  return found;
}

function readNode(
  name: string,
  attributes: Attributes,
  parent: SketchFrame | undefined,
  graph: GraphInLook,
): SketchNode {
  const shape = (attributes['shape'] ?? '').toLowerCase();
  const owner = { name, graph: graph.name };
  const labeled = { ...owner, isRecord: shape.endsWith('record'), direction: directionOf(graph) };
  const label = labelLines({ label: '\\N', ...attributes }, 'label', labeled);
  // A point shows no label.
  const lines = [...(shape === 'point' ? [] : label), ...labelLines(attributes, 'xlabel', owner)];
  const image =
    attributes['image'] || /<img\b[^<>]*\ssrc\s*=\s*["']([^"']*)/i.exec(attributes[HTML_LABEL] ?? '')?.[1] || '';
  const textAt = portTexts(attributes, labeled);
  return { place: nodePlace(name), lines, parent, shape, image, textAt, ...readAppearance('node', attributes, graph) };
}

function readEdge(source: DotEdge, [start, end]: readonly (SketchFrame | undefined)[], graph: GraphInLook): SketchEdge {
  const { tail, head, attributes } = source;
  const operator = graph.isUndirected === true ? '--' : '->';
  const owner = { name: `${tail}${operator}${head}`, graph: graph.name, tail, head };
  const dir =
    /^(forward|back|both|none)$/.exec(attributes['dir'] ?? '')?.[0] ?? (operator === '--' ? 'none' : 'forward');
  const atHead = (dir === 'forward' || dir === 'both') && attributes['arrowhead'] !== 'none';
  const atTail = (dir === 'back' || dir === 'both') && attributes['arrowtail'] !== 'none';
  const styles = stylesOf(attributes);
  const line = (['dashed', 'dotted', 'bold'] as const).find((style) => styles.includes(style));
  return {
    source,
    place: `edge "${tail}" ${operator} "${head}"`,
    lines: ['taillabel', 'label', 'xlabel', 'headlabel'].flatMap((name) => labelLines(attributes, name, owner)),
    ...(atTail && !atHead ? { from: end, to: start } : { from: start, to: end }),
    heads: atHead && atTail ? 'both' : atHead || atTail ? 'forward' : 'none',
    line: line ?? (Number(attributes['penwidth']) >= 2 ? 'bold' : 'solid'),
    ...readAppearance('edge', attributes, graph),
  };
}

/** An arrow ends at a whole box, so its label names the fields at which the edge ends. The first field stands for the box. */
function withFields(edge: SketchEdge, nodes: ReadonlyMap<string, SketchNode>): SketchEdge {
  const { source, lines, unkept } = edge;
  const fields = (['tail', 'head'] as const).flatMap((end) => {
    const [node, attribute] = [nodes.get(source[end]), `${end}port`];
    const [port = ''] = (source.attributes[attribute] ?? '').split(':');
    const [name, text] = [node?.lines.find(Boolean)?.split(CELL_SEPARATOR)[0], node?.textAt(port)];
    return text ? [{ attribute, line: text === name ? '' : `${name}: ${text}` }] : [];
  });
  return {
    ...edge,
    lines: [...lines, ...fields.map(({ line }) => line)],
    unkept: unkept.filter((name) => !fields.some(({ attribute }) => attribute === name)),
  };
}

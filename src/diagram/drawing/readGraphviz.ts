import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { measureText } from '#formats/measureText.ts';
import { curvePath, numbersIn, pointsIn, polygonPoints, roundCoordinate } from '../layout/geometry.ts';
import type { Point, Rect, Size } from '../layout/layout.ts';
import { boundsAround } from '../layout/rects.ts';
import type { Paint, Shape } from './drawing.ts';
import { pointsOf } from './pointsOf.ts';

// Graphviz does not escape everything in its SVG, so only numbers, colors and text are taken from it. Its JSON is no alternative: it
// loses a cluster's label that has a backslash, and is malformed for some edges between ports.

/** What Graphviz drew for one node, cluster or edge. */
export interface GraphvizObject {
  readonly shapes: readonly Shape[];
  /** The bounds of the shapes, without text. */
  readonly frame: Rect;
}

/** A graph as Graphviz drew it, with the origin at its top left. What is invisible is absent. */
export interface GraphvizPicture extends Size {
  readonly paper: string;
  /** The label of the graph. */
  readonly label: readonly Shape[];
  /** By name. A node can have the name of a cluster. */
  readonly clusters: ReadonlyMap<string, GraphvizObject>;
  readonly nodes: ReadonlyMap<string, GraphvizObject>;
  /** By the number of their statement among all edges, from 1. */
  readonly edges: ReadonlyMap<number, readonly Shape[]>;
}

/** Converts Graphviz's SVG to shapes. */
export function readGraphviz(svg: string): GraphvizPicture {
  const { root } = parseXml(svg);
  const [graph] = childrenOf(root);
  if (!root || !graph) throw new Error('Graphviz returned no picture.');
  const [, , width = 0, height = 0] = numbersIn(root.attributes['viewBox']);
  const [left = 0, top = 0] = numbersIn(graph.attributes['transform']).slice(-2);
  const shapesIn = (group: XmlElement): Shape[] => childrenOf(group).flatMap((one) => shapeOf(one, [left, top]) ?? []);
  const [clusters, nodes] = [new Map<string, GraphvizObject>(), new Map<string, GraphvizObject>()];
  const edges = new Map<number, readonly Shape[]>();
  for (const group of childrenOf(graph).filter(({ name }) => name === 'g')) {
    const [, kind, number] = /^([a-z]+)(\d+)$/.exec(group.attributes['id'] ?? '') ?? [];
    const [name = '', shapes] = [childrenOf(group)[0]?.text, shapesIn(group)];
    if (kind === 'edge') edges.set(Number(number), shapes);
    else (kind === 'node' ? nodes : clusters).set(name, { shapes, frame: boundsAround(shapes.flatMap(pointsOf)) });
  }
  const [background, ...label] = shapesIn(graph);
  return { width, height, paper: background?.fill ?? '#ffffff', label, clusters, nodes, edges };
}

function childrenOf(element: XmlElement | null): XmlElement[] {
  return element?.children.filter((child) => child instanceof XmlElement) ?? [];
}

function shapeOf({ name, attributes: own, text }: XmlElement, [left, top]: Point): Shape | undefined {
  const moved = ([x, y]: Point): Point => [roundCoordinate(x + left), roundCoordinate(y + top)];
  switch (name) {
    case 'polygon':
      return { tag: 'polygon', points: polygonPoints(pointsIn(own['points']).map(moved)), ...paintOf(own) };
    case 'polyline':
      return { tag: 'path', d: `M${polygonPoints(pointsIn(own['points']).map(moved))}`, ...paintOf(own) };
    case 'path':
      return { tag: 'path', d: curvePath(pointsIn(own['d']).map(moved)), ...paintOf(own) };
    case 'ellipse': {
      const [cx, cy] = moved([Number(own['cx']), Number(own['cy'])]);
      return { tag: 'ellipse', cx, cy, rx: Number(own['rx']), ry: Number(own['ry']), ...paintOf(own) };
    }
    case 'text': {
      const [anchor, fontSize] = [own['text-anchor'], Number(own['font-size'])];
      // Blanks only keep a text at a distance, so they become a part of its position.
      const indent = measureText(' ', fontSize) * (text.length - text.trimStart().length);
      const shift = anchor === 'end' ? 0 : anchor === 'middle' ? indent / 2 : indent;
      const [x, y] = moved([Number(own['x']) + shift, Number(own['y'])]);
      return {
        tag: 'text',
        x,
        y,
        text: text.trim(),
        fontSize,
        ...(own['font-weight'] === 'bold' && { fontWeight: 'bold' }),
        ...((anchor === 'middle' || anchor === 'end') && { textAnchor: anchor }),
        fill: colorOf(own['fill'] ?? 'black'),
      };
    }
    default:
      return undefined;
  }
}

function paintOf(attributes: XmlElement['attributes']): Paint {
  const { fill, stroke, 'stroke-width': width, 'stroke-dasharray': dashes } = attributes;
  return {
    fill: colorOf(fill),
    stroke: colorOf(stroke),
    ...(width !== undefined && { strokeWidth: Number(width) }),
    ...(dashes !== undefined && { strokeDasharray: numbersIn(dashes).join(' ') }),
  };
}

/** The SVG has the names of colors. Graphviz's own `green`, as in its PNG files, is brighter than that of browsers. */
export function colorOf(color = 'none'): string {
  if (color === 'green') return '#00ff00';
  return /^(?:#[\da-f]{6}|[a-z]+)$/.test(color) ? color : 'none';
}

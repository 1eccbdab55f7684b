import { curvePath, polygonPoints, roundCoordinate } from '../layout/geometry.ts';
import type { Point, Rect, Size } from '../layout/layout.ts';
import type { Paint, Shape } from './drawing.ts';

// Graphviz does not escape everything in its SVG, so Quorate reads its JSON (https://graphviz.org/docs/outputs/json/). Only numbers,
// colors and text are taken from it.

/** What Graphviz drew for one node, cluster or edge. The y axis points down. */
export interface GraphvizObject {
  readonly shapes: readonly Shape[];
  /** The bounds of a node or cluster. */
  readonly frame?: Rect;
  /** The control points of an edge, from its tail to its head. */
  readonly curve?: readonly Point[];
}

/** A graph as Graphviz drew it. */
export interface GraphvizPicture extends Size {
  readonly paper: string;
  /** The label of the graph. */
  readonly label: readonly Shape[];
  /** By name. A node can have the name of a cluster. */
  readonly clusters: ReadonlyMap<string, GraphvizObject>;
  readonly nodes: ReadonlyMap<string, GraphvizObject>;
  /** The edges by `edgeName`, in the order of their statements. */
  readonly edges: ReadonlyMap<string, readonly GraphvizObject[]>;
}

type Operation =
  | { readonly op: 'c' | 'C'; readonly color?: string }
  | { readonly op: 'S'; readonly style: string }
  | { readonly op: 'F'; readonly size: number; readonly face: string }
  | { readonly op: 't'; readonly fontchar: number }
  | { readonly op: 'T'; readonly pt: Point; readonly align: 'l' | 'c' | 'r'; readonly text: string }
  | { readonly op: 'e' | 'E'; readonly rect: readonly [x: number, y: number, rx: number, ry: number] }
  | { readonly op: 'p' | 'P' | 'b' | 'B' | 'L'; readonly points: readonly Point[] };

/** The lists of operations in painting order: the outline, the arrowheads, and the labels. */
const LISTS = ['_draw_', '_tdraw_', '_hdraw_', '_ldraw_', '_tldraw_', '_hldraw_'] as const;

type Drawn = Partial<Readonly<Record<(typeof LISTS)[number], readonly Operation[]>>>;

interface JsonObject extends Drawn {
  readonly name: string;
  readonly bb?: string;
  readonly pos?: string;
  /** In inches. */
  readonly width?: string;
  readonly height?: string;
}

interface JsonGraph extends JsonObject {
  readonly objects?: readonly JsonObject[];
  readonly edges?: readonly (Drawn & { readonly _gvid: number; readonly tail: number; readonly head: number })[];
}

/** The patterns of Graphviz's own SVG. */
const DASHES: Readonly<Record<string, string>> = { dashed: '5 2', dotted: '1 5' };
const ANCHORS = { l: undefined, c: 'middle', r: 'end' } as const;
const BOLD = 1;

export function edgeName(tail: string, head: string): string {
  return `${tail}\n${head}`;
}

/** Converts the output of `dot -Tjson` to shapes. */
export function readGraphviz(json: string): GraphvizPicture {
  const graph = JSON.parse(json) as JsonGraph;
  const [, , width = 0, height = 0] = numbersIn(graph.bb);
  const flip = ([x, y]: Point): Point => [roundCoordinate(x), roundCoordinate(height - y)];
  const shapesOf = (drawn: Drawn): Shape[] => LISTS.flatMap((list) => paint(drawn[list] ?? [], flip));
  const { objects = [] } = graph;
  const byName = (some: readonly JsonObject[]): Map<string, GraphvizObject> =>
    new Map(some.map((one) => [one.name, { shapes: shapesOf(one), frame: frameOf(one, flip) }]));
  const edges = new Map<string, GraphvizObject[]>();
  for (const edge of (graph.edges ?? []).toSorted(({ _gvid: a }, { _gvid: b }) => a - b)) {
    const name = edgeName(objects[edge.tail]?.name ?? '', objects[edge.head]?.name ?? '');
    const curve = edge['_draw_']?.flatMap((one) => (one.op === 'b' ? one.points.map(flip) : [])) ?? [];
    edges.set(name, [...(edges.get(name) ?? []), { shapes: shapesOf(edge), curve }]);
  }
  return {
    width,
    height,
    paper: paint(graph['_draw_'] ?? [], flip)[0]?.fill ?? '#ffffff',
    label: paint(graph['_ldraw_'] ?? [], flip),
    clusters: byName(objects.filter(({ pos }) => pos === undefined)),
    nodes: byName(objects.filter(({ pos }) => pos !== undefined)),
    edges,
  };
}

function numbersIn(list = ''): number[] {
  return list.split(',').map(Number);
}

function frameOf(object: JsonObject, flip: (point: Point) => Point): Rect {
  if (object.pos === undefined) {
    const [left = 0, bottom = 0, right = 0, top = 0] = numbersIn(object.bb);
    const [x, y] = flip([left, top]);
    return { x, y, width: right - left, height: top - bottom };
  }
  const [centerX = 0, centerY = 0] = numbersIn(object.pos);
  const [width, height] = [72 * Number(object.width), 72 * Number(object.height)];
  const [x, y] = flip([centerX - width / 2, centerY + height / 2]);
  return { x, y, width, height };
}

/** The state that an operation sets for those after it. */
interface Pen {
  stroke: string;
  fill: string;
  strokeWidth: number;
  dashes: string | undefined;
  fontSize: number;
  isSerif: boolean;
  isBold: boolean;
}

function paint(operations: readonly Operation[], flip: (point: Point) => Point): Shape[] {
  const pen: Pen = {
    stroke: '#000000',
    fill: 'none',
    strokeWidth: 1,
    dashes: undefined,
    fontSize: 14,
    isSerif: true,
    isBold: false,
  };
  return operations.flatMap((one): Shape | [] => {
    switch (one.op) {
      case 'c':
      case 'C':
        pen[one.op === 'c' ? 'stroke' : 'fill'] = /^#[\da-f]{6}$/.test(one.color ?? '') ? (one.color ?? '') : 'none';
        return [];
      case 'S': {
        const width = one.style === 'bold' ? '2' : /^setlinewidth\(([\d.]+)\)$/.exec(one.style)?.[1];
        if (width === undefined) pen.dashes = Object.hasOwn(DASHES, one.style) ? DASHES[one.style] : undefined;
        else pen.strokeWidth = Number(width);
        return [];
      }
      case 'F':
        [pen.fontSize, pen.isSerif] = [one.size, one.face.startsWith('Times')];
        return [];
      case 't':
        pen.isBold = (one.fontchar & BOLD) !== 0;
        return [];
      case 'T':
        return textOf(one.text, flip(one.pt), ANCHORS[one.align], pen);
      case 'e':
      case 'E': {
        const [x, y, rx, ry] = one.rect;
        const [cx, cy] = flip([x, y]);
        return { tag: 'ellipse', cx, cy, rx, ry, ...paintOf(pen, one.op === 'E') };
      }
      case 'p':
      case 'P':
        return { tag: 'polygon', points: polygonPoints(one.points.map(flip)), ...paintOf(pen, one.op === 'P') };
      case 'b':
      case 'B':
        return { tag: 'path', d: curvePath(one.points.map(flip)), ...paintOf(pen, one.op === 'B') };
      case 'L':
        return { tag: 'path', d: `M${polygonPoints(one.points.map(flip))}`, ...paintOf(pen, false) };
      default:
        return [];
    }
  });
}

function paintOf({ stroke, fill, strokeWidth, dashes }: Pen, isFilled: boolean): Paint {
  return {
    fill: isFilled ? fill : 'none',
    stroke,
    ...(strokeWidth !== 1 && { strokeWidth }),
    ...(dashes !== undefined && { strokeDasharray: dashes }),
  };
}

function textOf(text: string, [x, y]: Point, textAnchor: 'middle' | 'end' | undefined, pen: Pen): Shape {
  return {
    tag: 'text',
    x,
    y,
    // Graphviz doubles backslashes here. SVG would collapse the spaces for which it has left room.
    text: text.replaceAll('\\\\', '\\').replace(/(?<=^| ) | $/g, '\u00a0'),
    fontSize: pen.fontSize,
    ...(pen.isSerif && { fontFamily: 'Times,serif' }),
    ...(pen.isBold && { fontWeight: 'bold' }),
    ...(textAnchor && { textAnchor }),
    fill: pen.stroke,
  };
}

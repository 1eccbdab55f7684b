import { PLACED_CLASS, type DotAttributes, type DotStatement } from '#formats/dot/dotAst.ts';
import { dotHtml, dotText } from '#formats/dot/dotText.ts';
import { printDot } from '#formats/dot/printDot.ts';
import type { DrawingItem, Paint, Shape } from '../drawing/drawing.ts';
import { distance, pointsIn, roundCoordinate } from '../layout/geometry.ts';
import type { Point, Rect } from '../layout/layout.ts';
import { measureText } from '#formats/measureText.ts';
import { outlineOf, RELIEF } from './outlineOf.ts';
import type { PublishedDrawing } from './publishDrawing.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;
type ShapeOf<Tag> = Shape & { readonly tag: Tag };

/** Prints a point in the coordinates of Graphviz, whose y increases upward. */
type Locate = (point: Point) => string;

/** Graphviz centers a line of text this far above its baseline, as a share of the font size. */
const TEXT_CENTER = 0.28;

/**
 * The drawing as DOT with fixed positions, which `dot` only paints. Each shape and each line of text is a node, in painting order. A frame is a
 * node too, so that an edge can end at it. DOT has no icons.
 */
export function writePlacedDot({ view, paper, font, items }: PublishedDrawing): string {
  const locate: Locate = ([x, y]) => `${roundCoordinate(x - view.x)},${roundCoordinate(view.y + view.height - y)}`;
  const graph = { layout: 'nop2', class: PLACED_CLASS, outputorder: 'nodesfirst', pad: 0, bgcolor: paper };
  const node = { shape: 'box', fixedsize: 'true', margin: 0, label: '', fontname: font.family.replaceAll("'", '') };
  return printDot({
    name: 'diagram',
    statements: [
      { statement: 'defaults', of: 'graph', attributes: listed(graph) },
      { statement: 'defaults', of: 'node', attributes: listed(node) },
      { statement: 'node', name: 'page', attributes: listed({ ...placed(view, locate), style: 'invis' }) },
      ...items.flatMap((item) => writeNodes(item, locate)),
      ...items.flatMap((item) => writeEdges(item, locate)),
    ],
  });
}

/** The id that an item has in the SVG. */
function nameOf(key: string): string {
  return key.replaceAll(' ', '-');
}

function writeNodes({ key, shapes, connector }: DrawingItem, locate: Locate): DotStatement[] {
  const nodes = shapes
    .filter(({ tag }) => !connector || (tag !== 'polygon' && tag !== 'path'))
    .map((shape, at) => nodeOf(shape, shapes[at + 1], locate))
    .filter((node) => node !== undefined);
  return nodes.map(({ html, ...attributes }, at) => {
    const id = at === 0 && !connector ? nameOf(key) : undefined;
    const name = id ?? `${nameOf(key)} ${at}`;
    return {
      statement: 'node',
      name,
      attributes: listed({ id, ...attributes }),
      ...(typeof html === 'string' && { html }),
    };
  });
}

function nodeOf(shape: Shape, next: Shape | undefined, locate: Locate): Attributes | undefined {
  if (shape.tag === 'text') return textNode(shape, locate);
  const outline = outlineOf(shape, next);
  if (!outline) return undefined;
  const { form, area, radius = 0, paint } = outline;
  // Graphviz draws the tab of a folder above the node.
  const own = form === 'folder' ? { ...area, y: area.y + RELIEF, height: area.height - RELIEF } : area;
  const isRounded = shape.tag === 'rect' ? radius > MAX_SQUARED : radius > 0;
  return { shape: form === 'box' ? undefined : form, ...placed(own, locate), ...painted(paint, isRounded) };
}

/** Graphviz rounds a corner by a third of the shorter side, up to 12 points. Rows would then stick out of their card, so small radii become square. */
const MAX_SQUARED = 6;

const ANCHORS = { start: [0, '\\l'], middle: [0.5, ''], end: [1, '\\r'] } as const;

/** The node can grow, because Graphviz would warn if the installed font needs more room. */
function textNode(shape: ShapeOf<'text'>, locate: Locate): Attributes {
  const { x, y, text, fontSize, fontWeight, textAnchor, fill } = shape;
  const width = measureText(text, fontSize, fontWeight);
  const [share, justification] = ANCHORS[textAnchor ?? 'start'];
  const area = { x: x - share * width, y: y - (TEXT_CENTER + 0.5) * fontSize, width, height: fontSize };
  return {
    shape: 'none',
    fixedsize: 'false',
    ...placed(area, locate),
    ...(fontWeight ? { html: `<b>${dotHtml(text) || ' '}</b>` } : { label: dotText(text) + justification }),
    fontsize: fontSize,
    fontcolor: fill,
  };
}

/** The first curve of an arrow joins its ends. Any other one, such as a network, is a loop of the page. */
function writeEdges({ key, shapes, connector }: DrawingItem, locate: Locate): DotStatement[] {
  // The lines of a cylinder or cuboid come with its node.
  if (!connector && (shapes[0]?.tag === 'path' || shapes[0]?.tag === 'polygon') && outlineOf(shapes[0], shapes[1]))
    return [];
  const curves = shapes.filter((shape) => shape.tag === 'path').filter(({ transform }) => transform === undefined);
  return curves.map((line, at) => {
    const curve = pointsIn(line.d);
    const own = at === 0 ? connector : undefined;
    const heads = own ? shapes.filter((shape) => shape.tag === 'polygon') : [];
    const [start] = own?.points ?? [];
    const [first, last] = [curve[0], curve.at(-1)];
    if (start && first && last && distance(start, last) < distance(start, first)) curve.reverse();
    const attributes = {
      id: own && nameOf(key),
      ...routed(curve, heads, locate),
      ...painted(line, false),
      fillcolor: heads[0]?.fill,
    };
    const [tail = 'page', head = 'page'] = own ? [own.fromKey, own.toKey].map(nameOf) : [];
    return { statement: 'edge', tail, head, attributes: listed(attributes) };
  });
}

/** One arrowhead is at the end of the curve, and a second one at its start. Its tip is the corner that is farthest from the curve. */
function routed(curve: readonly Point[], heads: readonly ShapeOf<'polygon'>[], locate: Locate): Attributes {
  const ends = [...curve.slice(-1), ...curve.slice(0, 1)].slice(0, heads.length);
  const tips = ends.map((end) => {
    const byDistance = (a: Point, b: Point): number => distance(a, end) - distance(b, end);
    const farthest = heads.flatMap(({ points }) => pointsIn(points).sort(byDistance).slice(-1));
    const [tip = end] = farthest.sort(byDistance);
    return { tip, length: distance(tip, end) };
  });
  const prefixes = tips.map(({ tip }, at) => `${at === 0 ? 'e' : 's'},${locate(tip)}`).reverse();
  return {
    pos: [...prefixes, ...curve.map(locate)].join(' '),
    dir: ['none', 'forward', 'both'][tips.length],
    arrowsize: tips[0] && roundCoordinate(tips[0].length / 10),
  };
}

function placed({ x, y, width, height }: Rect, locate: Locate): Attributes {
  const inches = (points: number): number => Number((points / 72).toFixed(4));
  return { pos: locate([x + width / 2, y + height / 2]), width: inches(width), height: inches(height) };
}

function painted({ fill = 'none', stroke, strokeWidth, strokeDasharray }: Paint, isRounded: boolean): Attributes {
  const pattern = strokeDasharray && (Number.parseFloat(strokeDasharray) <= 2 ? 'dotted' : 'dashed');
  return {
    style: [fill !== 'none' && 'filled', isRounded && 'rounded', pattern].filter(Boolean).join(',') || undefined,
    fillcolor: fill === 'none' ? undefined : fill,
    color: stroke,
    penwidth: stroke === undefined ? 0 : strokeWidth,
  };
}

function listed(attributes: Attributes): DotAttributes {
  return Object.entries(attributes).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
}

import { officeName } from '#formats/fonts.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DrawingItem, Shape } from '../drawing/drawing.ts';
import { interpolatePoint, distance, roundCoordinate } from '../layout/geometry.ts';
import type { Point, Rect } from '../layout/layout.ts';
import { boundsAround, contains } from '../layout/rects.ts';
import { measureText } from '#formats/measureText.ts';
import { outlineOf, RELIEF, type Form } from './outlineOf.ts';
import type { PublishedDrawing } from './publishDrawing.ts';
import { escapeXml } from './writeSvg.ts';

type Text = Shape & { readonly tag: 'text' };
type Style = Readonly<Record<string, string | number | undefined>>;

/** The id of the default layer; `0` is the root. Item keys cannot collide with either. */
const LAYER = '1';
const BUS_THICKNESS = 10;

/**
 * The drawing as an uncompressed draw.io file. Frames and cards are containers, rows are their children, and connectors are
 * attached at both ends. Icons and badges are left out, and so is the design.
 */
export function writeDrawio({ title, paper, font, view, items }: PublishedDrawing): string {
  const byKey = new Map(items.map((item) => [item.key, item]));
  const containers = new Set(items.flatMap((item) => item.parentKey ?? []));
  const areaOf = (key: string | undefined): Rect | undefined => {
    const item = byKey.get(key ?? '');
    return item?.bus ? busArea(item.bus) : item?.frame;
  };
  const cells = items.flatMap((item) => {
    if (item.connector) return writeConnector(item, item.connector, areaOf);
    const area = areaOf(item.key) ?? (item.key === 'notes' ? areaOfLines(textsOf(item.shapes)) : undefined);
    if (!area) return [];
    const parent = { key: item.parentKey, area: areaOf(item.parentKey) };
    if (item.bus) return writeBus(item, area, parent);
    const caption = byKey.get(item.key.replace(/^(?:group|box) /, 'caption '));
    const texts = textsOf([...item.shapes, ...(caption && caption !== item ? caption.shapes : [])]);
    const isContainer = item.kind === 'group' || containers.has(item.key);
    const style = { ...shapeStyle(item, isContainer), ...textStyle(texts, area) };
    return writeVertex({ key: item.key, texts, style, area }, parent);
  });
  const page = `page="0" dx="${Math.ceil(view.width)}" dy="${Math.ceil(view.height)}" background="${paper}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<mxfile host="Quorate">',
    `<diagram id="diagram" name="${escapeXml(title)}">`,
    `<mxGraphModel grid="1" gridSize="4" guides="1" connect="1" arrows="1" ${page}>`,
    '<root>',
    '<mxCell id="0"/>',
    `<mxCell id="${LAYER}" parent="0"/>`,
    // No text can hold this, because its quotation marks are escaped.
    ...cells.map((cell) => cell.replace(' style="html=1;', `$&fontFamily=${officeName(font)};`)),
    '</root>',
    '</mxGraphModel>',
    '</diagram>',
    '</mxfile>',
    '',
  ].join('\n');
}

function cellId(key: string | undefined): string {
  return key === undefined ? LAYER : escapeXml(key.replace(/ /g, '-'));
}

function printStyle(style: Style): string {
  const entries = Object.entries({ html: 1, ...style });
  return entries.map(([name, value]) => (value === undefined ? '' : `${name}=${value};`)).join('');
}

function textsOf(shapes: readonly Shape[]): Text[] {
  return shapes.filter((shape) => shape.tag === 'text');
}

/** The texts as an HTML label, line by line. Users' text is escaped here for HTML, and again for the XML attribute. */
function labelOf(texts: readonly Text[]): string {
  const top = texts[0]?.y ?? 0;
  // A state text is drawn slightly off its label's baseline, but belongs to the same line.
  const lines = groupBy(texts, ({ y }) => (Math.abs(y - top) < 3 ? top : y));
  const run = ({ text, fontSize, fontWeight, fill }: Text): string => {
    const content = `<font style="font-size:${fontSize}px" color="${fill ?? ''}">${escapeXml(text)}</font>`;
    return fontWeight === 'bold' ? `<b>${content}</b>` : content;
  };
  return escapeXml([...lines.values()].map((line) => line.map(run).join('&nbsp; ')).join('<br>'));
}

/** The draw.io shapes of Graphviz's forms. */
const FORMS: Readonly<Record<Exclude<Form, 'box'>, (area: Rect) => Style>> = {
  ellipse: () => ({ shape: 'ellipse', perimeter: 'ellipsePerimeter' }),
  cylinder: ({ height }) => ({ shape: 'cylinder3', size: roundCoordinate(height / 11) }),
  folder: () => ({ shape: 'folder', tabWidth: 27, tabHeight: RELIEF, tabPosition: 'right' }),
  box3d: () => ({ shape: 'cube', size: RELIEF, flipH: 1 }),
  hexagon: () => ({ shape: 'hexagon', perimeter: 'hexagonPerimeter2' }),
  octagon: ({ height }) => ({ shape: 'mxgraph.basic.octagon2', dx: roundCoordinate(0.146 * height) }),
};

function shapeStyle({ shapes, kind }: DrawingItem, isContainer: boolean): Style {
  const [first, header] = shapes;
  const outline = outlineOf(first, header);
  // The separator line above a row becomes the row's border.
  const rule = shapes.find((shape) => shape.tag === 'rect' && shape.height < 1);
  if (!outline) return { fillColor: 'none', strokeColor: 'none' };
  const { form, area, radius, paint: own } = outline;
  const paint = {
    fillColor: own.fill,
    strokeColor: own.stroke ?? rule?.fill ?? 'none',
    strokeWidth: own.strokeWidth,
    dashed: own.strokeDasharray === undefined ? undefined : 1,
  };
  if (form !== 'box') return { ...FORMS[form](area), ...paint };
  const corners = radius === undefined ? {} : { rounded: 1, absoluteArcSize: 1, arcSize: roundCoordinate(2 * radius) };
  if (!isContainer) return { ...paint, ...corners };
  const container = { container: 1, collapsible: 0, recursiveResize: 0, ...paint, ...corners };
  if (kind !== 'group' || header?.tag !== 'rect') return container;
  // draw.io measures the corner radius of a swimlane shape in percent of its header.
  const arcSize = Math.round((100 * (radius ?? 0)) / (3 * header.height));
  const lane = {
    shape: 'swimlane',
    startSize: roundCoordinate(header.height),
    swimlaneLine: 0,
    absoluteArcSize: undefined,
    arcSize,
  };
  return { ...container, ...lane, fillColor: header.fill, swimlaneFillColor: own.fill };
}

function textStyle([first]: readonly Text[], { x, y }: Rect): Style {
  if (!first) return {};
  const top = {
    fontSize: Math.min(11, first.fontSize),
    verticalAlign: 'top',
    spacing: 0,
    spacingTop: roundCoordinate(first.y - y - first.fontSize - 2),
  };
  return first.textAnchor === 'middle'
    ? { ...top, align: 'center' }
    : { ...top, align: 'left', spacingLeft: roundCoordinate(first.x - x) };
}

/** The room of left-aligned lines of text. */
function areaOfLines(texts: readonly Text[]): Rect {
  return boundsAround(
    texts.flatMap(({ x, y, text, fontSize }): Point[] => [
      [x, y - fontSize - 2],
      [x + measureText(text, fontSize), y],
    ]),
  );
}

interface Vertex {
  readonly key: string;
  readonly texts: readonly Text[];
  readonly style: Style;
  readonly area: Rect;
}

interface Parent {
  readonly key: string | undefined;
  readonly area: Rect | undefined;
}

function writeVertex({ key, texts, style, area }: Vertex, parent: Parent): string {
  const [x, y] = [area.x - (parent.area?.x ?? 0), area.y - (parent.area?.y ?? 0)];
  return (
    `<mxCell id="${cellId(key)}" value="${labelOf(texts)}" style="${printStyle(style)}" vertex="1" parent="${cellId(parent.key)}">` +
    `<mxGeometry x="${roundCoordinate(x)}" y="${roundCoordinate(y)}" width="${roundCoordinate(area.width)}" height="${roundCoordinate(area.height)}" as="geometry"/></mxCell>`
  );
}

function busArea([[left, y], [right, bottom]]: readonly [Point, Point]): Rect {
  if (bottom > y) return { x: left - BUS_THICKNESS / 2, y, width: BUS_THICKNESS, height: bottom - y };
  return { x: left, y: y - BUS_THICKNESS / 2, width: right - left, height: BUS_THICKNESS };
}

/** Writes a network bus as a line shape that connectors attach to, with its label as a child. */
function writeBus(item: DrawingItem, area: Rect, parent: Parent): string[] {
  const { stroke, strokeWidth, strokeDasharray } = item.shapes.find((shape) => shape.tag === 'path') ?? {};
  const line = {
    shape: 'line',
    direction: area.height > BUS_THICKNESS ? 'south' : undefined,
    collapsible: 0,
    strokeColor: stroke,
    strokeWidth,
    dashed: strokeDasharray === undefined ? undefined : 1,
  };
  const [texts, labelArea] = [textsOf(item.shapes), item.frame ?? area];
  const box = item.shapes[0]?.tag === 'rect' ? shapeStyle(item, false) : { fillColor: 'none', strokeColor: 'none' };
  return [
    writeVertex({ key: item.key, texts: [], style: line, area }, parent),
    writeVertex(
      { key: `label ${item.key}`, texts, style: { ...box, ...textStyle(texts, labelArea) }, area: labelArea },
      { key: item.key, area },
    ),
  ];
}

function writeConnector(
  { key, shapes }: DrawingItem,
  { fromKey, toKey, points, heads }: NonNullable<DrawingItem['connector']>,
  areaOf: (key: string) => Rect | undefined,
): string {
  const [line] = shapes;
  const [fromArea, toArea] = [areaOf(fromKey), areaOf(toKey)];
  // Without fixed ends, draw.io would start a line between a frame and its content at the center of the frame.
  const isNested = fromArea && toArea && (contains(fromArea, toArea) || contains(toArea, fromArea));
  const hasDot = shapes.some((shape) => shape.tag === 'ellipse' && shape.fill === line?.stroke);
  const isHollow = shapes.some((shape) => shape.tag === 'polygon' && shape.fill !== line?.stroke);
  const isOrthogonal = points.slice(1).every(([x, y], at) => {
    const [beforeX, beforeY] = points[at] ?? [x, y];
    return Math.abs(x - beforeX) < 0.01 || Math.abs(y - beforeY) < 0.01;
  });
  const isCurve = !isOrthogonal && points.length > 2;
  const port = (prefix: string, [x, y]: Point = [0, 0], area?: Rect): Style => {
    if (!area || !(isOrthogonal || isNested || isCurve)) return {};
    const share = (offset: number, length: number): number =>
      Math.round(Math.min(1, Math.max(0, offset / length)) * 1e4) / 1e4;
    return {
      [`${prefix}X`]: share(x - area.x, area.width),
      [`${prefix}Y`]: share(y - area.y, area.height),
      [`${prefix}Perimeter`]: isNested || isCurve ? 1 : 0,
    };
  };
  const style = {
    edgeStyle: isOrthogonal ? 'orthogonalEdgeStyle' : 'none',
    rounded: 1,
    jettySize: 0,
    strokeColor: line?.stroke,
    strokeWidth: line?.strokeWidth,
    dashed: line?.strokeDasharray === undefined ? undefined : 1,
    dashPattern: dashPatternOf(line),
    startArrow: heads === 'both' ? 'block' : hasDot ? 'oval' : 'none',
    endArrow: heads === 'none' ? 'none' : 'block',
    endFill: isHollow ? 0 : undefined,
    startSize: 4,
    endSize: isHollow ? 8 : 4,
    fontSize: 11,
    labelBackgroundColor: 'none',
    ...port('exit', points[0], fromArea),
    ...port('entry', points.at(-1), toArea),
  };
  const texts = textsOf(shapes);
  const point = ([x, y]: Point, role = ''): string =>
    `<mxPoint x="${roundCoordinate(x)}" y="${roundCoordinate(y)}"${role}/>`;
  const corners = points.slice(1, -1).map((corner) => point(corner));
  const [[labelX, labelY], [middleX, middleY]] = [centerOf(texts), midpointOf(points)];
  return (
    `<mxCell id="${cellId(key)}" value="${labelOf(texts)}" style="${printStyle(style)}" edge="1" parent="${LAYER}" ` +
    `source="${cellId(fromKey)}" target="${cellId(toKey)}"><mxGeometry relative="1" as="geometry">` +
    (corners.length === 0 ? '' : `<Array as="points">${corners.join('')}</Array>`) +
    (texts.length === 0 ? '' : point([labelX - middleX, labelY - middleY], ' as="offset"')) +
    '</mxGeometry></mxCell>'
  );
}

/** Dots need a pattern of their own. Dashes keep that of draw.io. */
function dashPatternOf(line: Shape | undefined): string | undefined {
  return Number.parseFloat(line?.strokeDasharray ?? '') <= 2 ? '1 3' : undefined;
}

function centerOf(texts: readonly Text[]): Point {
  const middles = texts.map(({ x, text, fontSize, textAnchor }) =>
    textAnchor === 'middle' ? x : x + measureText(text, fontSize) / 2,
  );
  return [Math.max(...middles), ((texts[0]?.y ?? 0) + (texts.at(-1)?.y ?? 0)) / 2 - 4];
}

/** The point halfway along a polyline, from which draw.io measures the offset of a label. */
function midpointOf(points: readonly Point[]): Point {
  const segments = points.slice(1).map((to, at) => [points[at] ?? to, to] as const);
  let rest = segments.reduce((sum, [from, to]) => sum + distance(from, to), 0) / 2;
  for (const [from, to] of segments) {
    const length = distance(from, to);
    if (length >= rest && length > 0) return interpolatePoint(from, to, rest / length);
    rest -= length;
  }
  return points[0] ?? [0, 0];
}

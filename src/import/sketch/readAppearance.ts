import { hexOf, LOOKS, type Look } from '#diagram/model/docsLook.ts';
import { colorsIn, resolveColor } from '#formats/dot/dotColors.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import {
  colorIn,
  colorsOf,
  DEFAULT_FILL,
  fontOf,
  isDark,
  isFilled,
  shapeOf,
  SKETCH_ROLES,
  stylesOf,
  WHITE,
  type Owner,
} from '../readPaint.ts';
import { classesOf, isMarkedAsSketch, isPicture } from '../ownClasses.ts';
import type { SketchItem } from './sketch.ts';

type Attributes = Readonly<Record<string, string>>;

/** The attributes that the import reads. Colors and styles are checked by value. */
const READ: Readonly<Record<Owner, readonly string[]>> = {
  node: ['label', 'xlabel'],
  frame: ['label', 'cluster'],
  edge: ['label', 'xlabel', 'headlabel', 'taillabel', 'dir', 'lhead', 'ltail'],
};
const KEPT_STYLES: Readonly<Record<Owner, readonly string[]>> = {
  node: ['filled', 'solid', 'rounded'],
  frame: ['filled', 'solid', 'rounded'],
  edge: ['filled', 'solid', 'dashed', 'dotted', 'bold'],
};
const COLORS = ['fillcolor', 'color', 'bgcolor', 'pencolor'];

/** The outlines and lines of an export for which the author has chosen no color. */
const LOOK_COLORS: ReadonlySet<string | undefined> = new Set(
  Object.values(LOOKS).flatMap(({ light, dark }) =>
    [light, dark].flatMap(({ pens }) => [pens.plain, pens.frame, pens.line].map(({ line }) => line)),
  ),
);

/** A graph, and the look that its design gets. */
export interface GraphInLook extends DotGraph {
  readonly look: Look;
}

/** The class and the one color of a node, frame or edge, and the attributes that are lost. It needs no color that the look has. `own` omits what a frame inherits. */
export function readAppearance(
  owner: Owner,
  attributes: Attributes,
  graph: GraphInLook,
  own: Attributes = attributes,
): Pick<SketchItem, 'classes' | 'color' | 'unkept'> {
  const classes = classesOf(attributes);
  const isExported = isMarkedAsSketch(classes);
  const styles = stylesOf(attributes);
  const hasFill = owner !== 'edge' && isFilled(attributes);
  const { font, textSize, shapes, light } = graph.look;
  const [pen, { line, fill = WHITE }] = [light.pens[SKETCH_ROLES[owner]], colorsOf(owner, attributes, graph)];
  const isInLook = line === hexOf(pen.line) && fill === hexOf(pen.fill ?? WHITE);
  // An export has the author's color in `color`, and a lighter fill.
  const sources =
    isExported || owner === 'edge'
      ? ['color']
      : hasFill
        ? COLORS
        : owner === 'frame'
          ? ['bgcolor', 'pencolor', 'color']
          : ['color'];
  const all = sources.flatMap((name) =>
    colorsIn(attributes, name).map((text) => ({ name, value: resolveColor(text, graph.colors) })),
  );
  const given = isInLook && !isExported ? all.filter(({ value }) => value === undefined) : all;
  const chosen = given.find(({ value }) => value !== undefined && (isExported ? value !== '' : !isNeutral(value)));
  if (isExported) {
    const isUsual =
      LOOK_COLORS.has(attributes['color']) ||
      (isPicture(graph) && (isDark(graph) || Object.values(light.pens).some((one) => hexOf(one.line) === line)));
    return { classes, color: isUsual && !attributes['tinted'] ? undefined : chosen?.value, unkept: [] };
  }
  const color = chosen?.value ?? (hasFill && !isInLook && given.length === 0 ? DEFAULT_FILL : undefined);
  const lostColors = given.filter(({ value }) => value === undefined || (value !== color && !isNeutral(value)));
  const read = new Set([...READ[owner], ...COLORS, 'style', 'colorscheme']);
  const isLost = ([name, value]: readonly [string, string]): boolean => {
    if (name === 'shape')
      return !/^(|point)$/i.test(value) && (/record/i.test(value) || shapeOf(owner, attributes) !== shapes.box);
    if (name === 'fontname') return value !== '' && fontOf(attributes) !== font.name;
    if (name === 'fontsize') return value !== '' && Number(value) !== textSize;
    if (name === 'fontcolor') return value !== '' && colorIn(attributes, [name], graph) !== hexOf(pen.ink ?? light.ink);
    if (name === 'arrowhead' || name === 'arrowtail') return !/^(|none|normal)$/.test(value);
    return value !== '' && !read.has(name);
  };
  const unkept = [
    ...Object.entries(own)
      .filter(isLost)
      .map(([name]) => (name.endsWith(':html') ? 'the formatting of HTML labels' : name)),
    ...styles.filter((style) => !KEPT_STYLES[owner].includes(style)).map((style) => `style=${style}`),
    ...lostColors.map(({ name, value }) => `${name} (${value === undefined ? 'unknown' : 'second'} color)`),
  ];
  return { classes, color, unkept };
}

function isNeutral(color: string): boolean {
  return color === '' || color === '#000000' || color === '#ffffff';
}

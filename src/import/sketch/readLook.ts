import { LOOKS } from '#diagram/model/docsLook.ts';
import { colorsIn } from '#formats/dot/dotColors.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { classesOf, isMarkedAsSketch } from '../ownClasses.ts';
import type { SketchItem } from './sketch.ts';

type Attributes = Readonly<Record<string, string>>;
type Owner = 'node' | 'frame' | 'edge';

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
/** What Graphviz fills a shape with if no color is specified. */
const DEFAULT_FILL = '#d3d3d3';

/** The outlines and lines of an export for which the author has chosen no color. */
const LOOK_COLORS: ReadonlySet<string | undefined> = new Set(
  Object.values(LOOKS).flatMap(({ light, dark }) =>
    [light, dark].flatMap(({ pens }) => [pens.plain, pens.frame, pens.line].map(({ line }) => line)),
  ),
);

/** The class and the one color of a node, frame or edge, and the attributes that are lost. `own` omits what a frame inherits. */
export function readLook(
  owner: Owner,
  attributes: Attributes,
  { colors }: DotGraph,
  own: Attributes = attributes,
): Pick<SketchItem, 'classes' | 'color' | 'unkept'> {
  const classes = classesOf(attributes);
  const isExported = isMarkedAsSketch(classes);
  const styles = stylesOf(attributes);
  const isFilled = owner !== 'edge' && styles.some((style) => /^(filled|radial|striped|wedged)$/.test(style));
  // An export has the author's color in `color`, and a lighter fill.
  const sources =
    isExported || owner === 'edge'
      ? ['color']
      : isFilled
        ? COLORS
        : owner === 'frame'
          ? ['bgcolor', 'pencolor', 'color']
          : ['color'];
  const given = sources.flatMap((name) =>
    colorsIn(attributes, name).map((text) => ({ name, value: resolve(text, colors) })),
  );
  const chosen = given.find(({ value }) => value !== undefined && (isExported ? value !== '' : !isNeutral(value)));
  if (isExported)
    return { classes, color: LOOK_COLORS.has(attributes['color']) ? undefined : chosen?.value, unkept: [] };
  const color = chosen?.value ?? (isFilled && given.length === 0 ? DEFAULT_FILL : undefined);
  const lostColors = given.filter(({ value }) => value === undefined || (value !== color && !isNeutral(value)));
  const read = new Set([...READ[owner], ...COLORS, 'style', 'colorscheme']);
  const isLost = ([name, value]: readonly [string, string]): boolean => {
    if (name === 'shape') return !/^(|box|rect|rectangle|point)$/i.test(value);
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

export function stylesOf(attributes: Attributes): string[] {
  return (attributes['style'] ?? '').match(/[a-z]+/gi) ?? [];
}

function isNeutral(color: string): boolean {
  return color === '' || color === '#000000' || color === '#ffffff';
}

/** A color as #rrggbb. Empty if it is transparent, and undefined if it is unknown. */
function resolve(text: string, colors: DotGraph['colors']): string | undefined {
  if (/^(none|invis|transparent)$/.test(text)) return '';
  const full = /^#[0-9a-f]{3}$/.test(text) ? text.replace(/\w/g, '$&$&') : text.replace(/ /g, '');
  const [, rgb, alpha] = /^(#[0-9a-f]{6})([0-9a-f]{2})?$/.exec(colors?.get(text) ?? full) ?? [];
  if (alpha === '00') return '';
  return rgb === '#000000' && !/black$|gr[ae]y0$|^[#\d.]/.test(text) ? undefined : rgb;
}

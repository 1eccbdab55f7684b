import { FONT_NAME, SHAPE_TITLES, type Role, type RoleColors, type ShapeName } from '#core/model/look.ts';
import { contrast, TEXT_CONTRAST } from '#formats/colors.ts';
import { colorsIn, resolveColor } from '#formats/dot/dotColors.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';

// How Graphviz paints a frame, node or edge, in the values of a look.

export type Owner = 'frame' | 'node' | 'edge';
type Attributes = Readonly<Record<string, string>>;

/** The roles of boxes, frames and arrows, which can also have a color of their own. */
export const SKETCH_ROLES: Readonly<Record<Owner, Role>> = { node: 'plain', frame: 'frame', edge: 'line' };

export const WHITE = '#ffffff';
/** What Graphviz fills a shape with if no color is specified. */
export const DEFAULT_FILL = '#d3d3d3';

export function stylesOf(attributes: Attributes): string[] {
  return (attributes['style'] ?? '').match(/[a-z]+/gi) ?? [];
}

export function isFilled(attributes: Attributes): boolean {
  return stylesOf(attributes).some((style) => /^(filled|radial|striped|wedged)$/.test(style));
}

/** The first of these attributes that has a color. A transparent one is white. */
export function colorIn(attributes: Attributes, names: readonly string[], { colors }: DotGraph): string | undefined {
  const color = names
    .flatMap((name) => colorsIn(attributes, name))
    .map((text) => resolveColor(text, colors))
    .find((one) => one !== undefined);
  return color === '' ? WHITE : color;
}

/** A look's colors are those on a light background. */
export function isDark(graph: DotGraph): boolean {
  return contrast(colorIn(graph.attributes, ['bgcolor'], graph) ?? WHITE, WHITE) > TEXT_CONTRAST;
}

export function colorsOf(owner: Owner, attributes: Attributes, graph: DotGraph): RoleColors {
  const line = colorIn(attributes, owner === 'frame' ? ['pencolor', 'color'] : ['color'], graph) ?? '#000000';
  if (owner === 'edge') return { line };
  const background = owner === 'frame' ? colorIn(attributes, ['bgcolor'], graph) : undefined;
  const fill = isFilled(attributes)
    ? (colorIn(attributes, ['fillcolor', 'color'], graph) ?? background ?? DEFAULT_FILL)
    : background;
  return { line, fill: fill ?? WHITE };
}

/** The nearest shape, or Graphviz's name if a look has none like it. */
export function shapeOf(owner: Owner, attributes: Attributes): ShapeName | `shape=${string}` {
  const name = owner === 'frame' ? 'box' : (attributes['shape'] || 'ellipse').toLowerCase();
  if (/^(box|rect|rectangle|square|m?record)$/.test(name))
    return name === 'mrecord' || stylesOf(attributes).includes('rounded') ? 'rounded' : 'box';
  if (/^(oval|circle)$/.test(name)) return 'ellipse';
  return name !== 'rounded' && Object.hasOwn(SHAPE_TITLES, name) ? (name as ShapeName) : `shape=${name.slice(0, 40)}`;
}

const FONT_ALIASES: readonly (readonly [RegExp, string])[] = [
  [/^(|times([- ]roman)?|serif)$/i, 'Times'],
  [/^(helvetica|sans([- ]serif)?)$/i, 'Helvetica'],
  [/^(courier|mono(space)?)$/i, 'Courier'],
];

/** The first font of a list, without its weight. Undefined if it is no plain name. */
export function fontOf({ fontname = '' }: Attributes): string | undefined {
  const [first = ''] = fontname.slice(0, 200).split(/[,:]/);
  const name = first.replace(/^[\s'"]+|[\s'"]+$/g, '').replace(/([- ]?(bold|italic|oblique|regular))+$/i, '');
  return FONT_ALIASES.find(([names]) => names.test(name))?.[1] ?? (FONT_NAME.test(name) ? name : undefined);
}

import type { DotAttributes } from '#formats/dot/dotAst.ts';
import type { Icon } from '../model/cardParts.ts';
import type { DiagramStatus, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { docsLineOf, docsTint, FAILURE_TONE, isJunction } from '../model/docsLook.ts';
import { paletteOf } from '../model/theme.ts';
import { labelText } from './labelText.ts';

// The classes tell the DOT import what each node, subgraph and edge is. `color` is always the color that the author chose.

const PALETTE = paletteOf('docs', 'light');

/** DOT has no icons, so these are drawn as the nearest Graphviz shape. */
const SHAPES: Partial<Record<Icon, string>> = {
  database: 'cylinder',
  storage: 'cylinder',
  backup: 'folder',
  firewall: 'box3d',
  router: 'hexagon',
  internet: 'octagon',
  cloud: 'octagon',
};

/** The attributes of an author's box, or of a tier that is drawn as a box. */
export function sketchBoxDot(box: DrawnBox, { failed, isUnavailable }: DiagramStatus): DotAttributes {
  const { label, description = [], icon = 'none', tint } = box;
  const isDown = failed === true || isUnavailable === true;
  const fill = isDown ? FAILURE_TONE.fill : tint && docsTint(tint, PALETTE).fill;
  const shape = isJunction(box) ? 'point' : (SHAPES[icon] ?? 'box');
  const styles = [shape === 'box' && 'rounded', fill && 'filled', isDown && 'dashed'].filter(Boolean);
  return specified({
    label: labelText([label, ...description].filter(Boolean).join('\n')),
    shape,
    style: styles.join(',') || undefined,
    color: tint,
    fillcolor: fill,
    fontcolor: isDown ? FAILURE_TONE.ink : undefined,
    class: icon === 'tier' ? 'tier' : `box icon-${icon}`,
  });
}

/** The look of a plain frame or a tier. Any other group gets the defaults, which it would otherwise inherit from the frame around it. */
export function sketchFrameDot({ shape, tint }: DrawnGroup): DotAttributes {
  const outline = shape === 'tier' ? 'rounded,dashed' : shape === 'frame' ? 'rounded' : 'solid';
  return specified({
    style: tint === undefined ? outline : `${outline},filled`,
    color: tint ?? 'black',
    fillcolor: tint === undefined ? '' : docsTint(tint, PALETTE, 'frame').fill,
  });
}

/** The look of a dependency, a plain arrow or the line to a member. */
export function sketchArrowDot(arrow: DrawnArrow): DotAttributes {
  const { meaning, line, tint, isCut } = arrow;
  if (meaning === 'plain')
    return specified({ class: 'arrow', style: line === 'solid' ? undefined : line, color: tint });
  return specified({
    class: meaning,
    style: isCut === true ? 'dashed' : meaning === 'member' ? 'dotted' : undefined,
    color: docsLineOf(arrow, PALETTE).stroke,
    arrowhead: meaning === 'dependency' ? 'empty' : undefined,
  });
}

/** The attributes that have a value. */
export function specified(attributes: Readonly<Record<string, string | undefined>>): DotAttributes {
  return Object.entries(attributes).flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
}

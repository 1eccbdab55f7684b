import type { Icon } from '../model/cardParts.ts';
import type { Diagram } from '../model/diagram.ts';
import { shapedAs, type Look, type LookColors, type Pen } from '../model/docsLook.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { lookOf } from '../model/lookOf.ts';
import type { DrawingTheme } from '../model/theme.ts';
import { tintTone } from '../model/tintTone.ts';
import { textsOf, type PictureBox, type PictureFrame, type PictureLine } from '../picture/picture.ts';

export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** A look as DOT attributes. Those of a part are complete, and the writer omits what it inherits. */
export interface DotLook {
  readonly look: Look;
  readonly defaults: Readonly<Record<'graph' | 'node' | 'edge', Attributes>>;
  frame(frame: PictureFrame): Attributes;
  box(box: PictureBox): Attributes;
  line(line: PictureLine): Attributes;
}

/** What Graphviz assumes without a statement. */
export const BUILT_IN: Attributes = {
  fontname: 'Times-Roman',
  fontsize: 14,
  fontcolor: 'black',
  bgcolor: '#ffffff',
  shape: 'ellipse',
  style: 'solid',
  color: 'black',
  fillcolor: '',
  penwidth: 1,
  labelloc: 't',
  labeljust: 'c',
  tinted: '',
};

/** DOT has no icons, so these are drawn as the nearest Graphviz shape. */
export const ICON_SHAPES: Partial<Record<Icon, string>> = {
  database: 'cylinder',
  storage: 'cylinder',
  backup: 'folder',
  firewall: 'box3d',
  router: 'hexagon',
  internet: 'octagon',
  cloud: 'octagon',
};

/** The roles whose fill tells nothing, so that the author's color can replace it. */
const NEUTRAL: ReadonlySet<string> = new Set(['plain', 'shared', 'frame', 'server']);

/** The classes tell the DOT import what each node, subgraph and edge is. `tinted` tells it that `color` is the author's color for this one. */
export function dotLook({ look: choice, frames }: Diagram, theme: DrawingTheme): DotLook {
  const look = lookOf(choice);
  const { font, textSize, titleSize, isRefined, shapes } = look;
  const fontname = font.name === 'Times' ? 'Times-Roman' : font.name;
  const colors = look[theme];
  const { pens, series } = colors;
  const paint = ({ line, fill, ink = colors.ink, pattern, width = 1 }: Pen, isRounded = false): Attributes => ({
    style: [isRounded && 'rounded', fill && 'filled', pattern].filter(Boolean).join(',') || 'solid',
    color: line,
    fillcolor: fill === line && !isRefined ? '' : (fill ?? ''),
    penwidth: width,
    fontcolor: ink === '#000000' ? 'black' : ink,
  });
  const tinted = (role: PictureBox['role'] | PictureFrame['role'], tint: string | undefined, share: number): Pen => {
    if (tint === undefined) return pens[role];
    return NEUTRAL.has(role)
      ? { line: tint, fill: fillOf(tint, colors, share) }
      : { ...pens[role], line: tint, width: 2 };
  };
  const shaped = (shape: string, pen: Pen): Attributes => ({
    shape: shape === 'rounded' ? 'box' : shape,
    ...paint(pen, shape === 'rounded'),
  });
  const spacing = (attributes: Attributes): Attributes => (isRefined ? attributes : {});
  return {
    look,
    defaults: {
      graph: {
        fontname,
        fontsize: titleSize,
        ...paint(pens.frame, shapes.frame === 'rounded'),
        ...spacing({ labeljust: 'l', ranksep: 0.25 }),
      },
      node: {
        fontname,
        fontsize: textSize,
        ...shaped(shapes.other, pens.plain),
        ...spacing({ height: 0.35, margin: '0.1,0.05' }),
      },
      edge: { fontname, fontsize: textSize, ...paint(pens.line), ...spacing({ arrowsize: 0.7 }) },
    },
    frame: ({ shape, role, tint }) => {
      const { fill, ...outline } = tinted(role, tint, 0.12);
      const pen: Pen =
        frames === 'outlined'
          ? { ...outline, ...(role === 'active' && { line: tint ?? pens.plain.line, width: 2 }) }
          : { ...outline, ...(fill && { fill }) };
      const isDashed = shape === 'tier' || (shape === 'site' && isRefined);
      return {
        class: role === 'active' || role === 'down' ? `${shape} ${role}` : shape,
        ...paint(
          { ...(isDashed && { pattern: 'dashed' }), ...pen },
          shapes.frame === 'rounded' || (!isRefined && (shape === 'frame' || shape === 'tier')),
        ),
        // A frame inherits from the one around it.
        tinted: tint === undefined ? '' : 'true',
      };
    },
    box: (box) => {
      const { shape: type, icon = 'none', role, tint, layer } = box;
      const own = textsOf(box).length === 0 && icon === 'none' ? 'point' : ICON_SHAPES[icon];
      const shape = (type === 'box' ? own : undefined) ?? shapes[shapedAs(type)];
      const sort = type === 'box' ? (icon === 'tier' ? 'tier' : `box icon-${icon}`) : box.isBrickSet ? 'set' : type;
      return {
        class: [layer === 'failure-domains' ? 'failure-domain' : sort, ...(NEUTRAL.has(role) ? [] : [role])].join(' '),
        ...shaped(shape, tinted(role, tint, type === 'box' ? 0.4 : 0.12)),
        tinted: tint && 'true',
        // The rim would touch the first of three lines.
        ...((shape === 'cylinder' || shape === 'box3d') && spacing({ margin: '0.1,0.09' })),
        ...(shape === 'point' && { height: 0.05 }),
      };
    },
    line: (line) => {
      const { meaning, role, tint, color, line: pattern = meaning === 'member' ? 'dotted' : 'solid' } = line;
      const own = tint ?? (typeof color === 'string' ? color : series[(color ?? Number.NaN) % series.length]);
      const pen = paint(pens[role]);
      return {
        class: isSketchArrow(line)
          ? meaning === 'plain'
            ? 'arrow'
            : meaning
          : meaning === 'replication'
            ? meaning
            : undefined,
        ...pen,
        ...(role !== 'interrupted' && { style: pattern, color: own ?? pen['color'] }),
        tinted: (tint !== undefined || typeof color === 'string' || undefined) && 'true',
        ...(meaning === 'dependency' && { arrowhead: 'empty' }),
      };
    },
  };
}

/** A pale tint is diluted less, or it would vanish. */
function fillOf(tint: string, { paper, ink }: LookColors, share: number): string {
  const isPale = /^#([c-f].){3}$/.test(tint);
  return tintTone(tint, { paper, ink, softInk: ink }, isPale ? Math.min(1, share * 4) : share).fill;
}

import type { DiagramStatus } from './diagram.ts';
import type { DiagramArrow, DiagramBox } from './docsParts.ts';
import { paletteOf, type Palette, type Tone } from './theme.ts';
import { tintTone } from './tintTone.ts';

/** How a line of the docs style is drawn. */
export interface DocsLine {
  readonly stroke: string;
  readonly strokeWidth?: number;
  readonly strokeDasharray?: string;
  /** The fill of its arrowheads. */
  readonly headFill: string;
}

/** Dependencies have the same colors in both styles. */
const COLORS = paletteOf('workbench', 'light');
/** What has failed or is unavailable. It is far darker than Kolab's red, which a healthy secondary has too. */
export const FAILURE_TONE: Tone = { line: '#5c0a0a', fill: '#5c0a0a', ink: '#ffffff' };

/** True if a box has failed or is unavailable, or is a disk without access that is no healthy secondary. */
export function showsFailure({ failed, isUnavailable, fillInDocs, access, isSecondary }: DiagramStatus): boolean {
  return (
    failed === true || isUnavailable === true || (fillInDocs === true && access === 'none' && isSecondary !== true)
  );
}

const PATTERNS = {
  solid: {},
  dashed: { strokeDasharray: '6 4' },
  dotted: { strokeDasharray: '1.5 3' },
  bold: { strokeWidth: 2.5 },
} as const;

/** A dependency is purple and has a hollow arrowhead, which no plain arrow has. A broken one is red and dashed. */
export function docsLineOf(
  { meaning, line = 'solid', tint, isCut }: Pick<DiagramArrow, 'meaning' | 'line' | 'tint' | 'isCut'>,
  palette: Palette,
): DocsLine {
  if (meaning === 'dependency' || meaning === 'member') {
    const stroke = docsTint(isCut === true ? COLORS.bad.line : (tint ?? COLORS.dependency), palette).line;
    const pattern = PATTERNS[isCut === true ? 'dashed' : meaning === 'member' ? 'dotted' : 'solid'];
    return { stroke, strokeWidth: 1.5, ...pattern, headFill: palette.paper };
  }
  const stroke = tint === undefined ? palette.use : docsTint(tint, palette).line;
  return { stroke, ...PATTERNS[line], headFill: stroke };
}

/** A box without text or icon is drawn as a dot at which arrows meet. */
export function isJunction({ shape, label, description = [], icon }: DiagramBox): boolean {
  return shape === 'box' && label === '' && description.length === 0 && icon === 'none';
}

/** The colors of a tinted box or frame. A pale tint is diluted less, or it would vanish. */
export function docsTint(tint: string, palette: Palette, of: 'box' | 'frame' = 'box'): Tone {
  const isPale = /^#([c-f].){3}$/.test(tint);
  return tintTone(tint, palette, (of === 'box' ? [0.4, 1] : [0.12, 0.5])[Number(isPale)] ?? 0);
}

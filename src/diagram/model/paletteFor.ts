import { memoizeFor } from '#core/lazy.ts';
import type { LookChoice, OwnLook, Role } from '#core/model/look.ts';
import { TEXT_CONTRAST, withContrast } from '#formats/colors.ts';
import { hexOf } from './docsLook.ts';
import { lookOf } from './lookOf.ts';
import { PALETTES, strengthen, type DiagramAppearance, type DrawingTheme, type Palette, type Tone } from './theme.ts';
import { tintTone } from './tintTone.ts';

/**
 * The palette of a picture, which its title and legend share. The Graphviz style takes only its paper, ink and font from it. Workbench takes what the
 * author has changed in a look, except the colors in high contrast.
 */
export function paletteFor({ style, theme, contrast }: DiagramAppearance, look: LookChoice): Palette {
  const palette = typeof look === 'string' ? PALETTES[theme] : ownPalette(look, theme);
  if (style === 'docs') return { ...palette, font: lookOf(look).font };
  return contrast === 'more' ? strengthen({ ...PALETTES[theme], font: palette.font }, theme) : palette;
}

/** All text on a card has one ink, so a fill is only as strong as that allows. */
const ownPalette = memoizeFor((own: OwnLook, theme: DrawingTheme): Palette => {
  const [usual, look] = [PALETTES[theme], lookOf(own)];
  const { pens, ink: text } = look[theme];
  const base = {
    ...usual,
    ...(own.font !== undefined && { font: look.font }),
    ...(own.textColor !== undefined && { ink: withContrast(text, usual.ink, usual.paper, 7) }),
  };
  const lineOf = (role: Role): string | undefined =>
    own.colors?.[role]?.line && tintTone(hexOf(pens[role].line), base, 0).line;
  const fillOf = (role: Role): string | undefined =>
    own.colors?.[role]?.fill && tintTone(hexOf(pens[role].fill ?? base.paper), base, 1).fill;
  const toneOf = (tone: Tone, ...roles: readonly Role[]): Tone => {
    const [line, fills] = [roles.map(lineOf).find(Boolean), roles.flatMap((role) => fillOf(role) ?? [])];
    const fill = fills.find((one) => one !== base.paper) ?? fills[0] ?? tone.fill;
    return { line: line ?? tone.line, fill, ink: withContrast(line ?? tone.ink, base.ink, fill, TEXT_CONTRAST) };
  };
  return {
    ...base,
    group: toneOf(usual.group, 'frame'),
    active: toneOf(usual.active, 'server', 'active', 'plain'),
    card: { ...usual.card, line: lineOf('plain') ?? usual.card.line },
    good: toneOf(usual.good, 'writable'),
    caution: toneOf(usual.caution, 'outdated', 'read-only'),
    bad: toneOf(usual.bad, 'unavailable', 'down', 'failed'),
    standby: fillOf('passive') ?? fillOf('standby') ?? usual.standby,
    replication: lineOf('replication') ?? usual.replication,
    use: lineOf('line') ?? usual.use,
    path: lineOf('line') ?? usual.path,
    dependency: lineOf('dependency') ?? usual.dependency,
  };
});

import { memoize } from '#core/lazy.ts';
import { FRAME_ROLES, keysOf, LINE_ROLES, type LookChoice, type OwnLook, type Role } from '#core/model/look.ts';
import { contrast, shadeOf, TEXT_CONTRAST, withContrast } from '#formats/colors.ts';
import { typefaceOf } from '#formats/fonts.ts';
import { hexOf, LOOKS, type Look, type LookColors, type Pen } from './docsLook.ts';

/** A built-in look, or one with the author's changes. */
export function lookOf(look: LookChoice): Look {
  return typeof look === 'string' ? LOOKS[look] : resolve(look);
}

const resolve = memoize((own: OwnLook): Look => {
  const base = LOOKS[own.base];
  const { font, fontSize = base.textSize } = own;
  return {
    ...base,
    font: font === undefined ? base.font : typefaceOf(font),
    textSize: fontSize,
    titleSize: fontSize + base.titleSize - base.textSize,
    shapes: { ...base.shapes, ...own.shapes },
    light: recolor(base.light, own, (color) => color),
    // The dark form keeps the hues.
    dark: recolor(base.dark, { ...own, textColor: base.dark.ink }, (color, isFill) =>
      isFill ? darkFill(color, base.dark) : withContrast(color, base.dark.ink, base.dark.paper, TEXT_CONTRAST),
    ),
  };
});

/** With the author's colors, these states need a pattern to differ from a healthy box. All others have one already, or a heavy line or a word. */
const PATTERNS: Readonly<Partial<Record<Role, Pick<Pen, 'pattern' | 'width'>>>> = {
  passive: { pattern: 'dashed' },
  failed: { pattern: 'dotted', width: 2 },
};

/** Below this contrast, a line cannot be seen. */
const VISIBLE = 1.5;

/** The author's colors, changed only where they would hide a text, a line, or the pattern of a state. */
function recolor(base: LookColors, own: OwnLook, inTheme: (color: string, isFill: boolean) => string): LookColors {
  const { paper } = base;
  const ink = withContrast(own.textColor ?? base.ink, base.ink, paper, TEXT_CONTRAST);
  const penOf = (role: Role): Pen => {
    const given = own.colors?.[role] ?? {};
    const usual = { ...base.pens[role], ...(own.colors && PATTERNS[role]) };
    const wanted = given.fill === undefined ? usual.fill : inTheme(given.fill, true);
    // Lines and their labels run across a frame.
    const isPaled = role in FRAME_ROLES && wanted !== undefined && contrast(hexOf(wanted), ink) < TEXT_CONTRAST;
    const fill = isPaled ? withContrast(hexOf(wanted), paper, ink, TEXT_CONTRAST) : wanted;
    const ground = hexOf(fill ?? paper);
    const inks = [
      usual.ink === undefined || usual.ink === 'black' ? ink : usual.ink,
      base.ink,
      paper,
      '#000000',
      '#ffffff',
    ];
    const text = inks.find((one) => contrast(hexOf(one), ground) >= TEXT_CONTRAST) ?? ink;
    const line = given.line === undefined ? usual.line : inTheme(given.line, false);
    const isNeeded = role in LINE_ROLES || usual.pattern !== undefined || ground === paper;
    const isLost = own.colors && isNeeded && contrast(hexOf(line), ground) < VISIBLE;
    return {
      ...usual,
      line: isLost ? withContrast(hexOf(line), hexOf(text), ground, VISIBLE) : line,
      ...(fill !== undefined && { fill }),
      ink: text,
    };
  };
  const pens = Object.fromEntries(keysOf(base.pens).map((role) => [role, penOf(role)])) as LookColors['pens'];
  return { ...base, ink, pens, ...(own.colors?.line && { series: [] }) };
}

/** The text of the dark form is light, so a fill must be dark. */
function darkFill(color: string, { paper, ink }: LookColors): string {
  return withContrast(contrast(color, '#ffffff') < 2 ? shadeOf(color, paper) : color, paper, ink, 7);
}

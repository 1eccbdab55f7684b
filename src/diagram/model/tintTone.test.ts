import { expect, test } from 'vitest';
import { paletteFor } from './paletteFor.ts';
import { tintTone } from './tintTone.ts';

function contrast(a: string, b: string): number {
  const [first, second] = [a, b].map((color) =>
    [0.2126, 0.7152, 0.0722].reduce((sum, weight, at) => {
      const value = Number.parseInt(color.slice(1 + 2 * at, 3 + 2 * at), 16) / 255;
      return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
    }, 0.05),
  );
  return Math.max(first / second, second / first);
}

const LEVELS = ['00', '55', 'aa', 'ff'];
const TINTS = LEVELS.flatMap((red) => LEVELS.flatMap((green) => LEVELS.map((blue) => `#${red}${green}${blue}`)));

test.each([
  ['light', 'normal', 4.5, 3],
  ['dark', 'normal', 4.5, 3],
  ['light', 'more', 7, 4.5],
  ['dark', 'more', 7, 4.5],
] as const)('any tint stays readable in the %s theme with %s contrast', (theme, level, text, outline) => {
  const palette = paletteFor({ style: 'workbench', theme, contrast: level }, 'modern');
  for (const tint of TINTS) {
    const { fill, line } = tintTone(tint, palette, 0.5);
    expect(Math.min(contrast(fill, palette.ink), contrast(fill, palette.softInk)), tint).toBeGreaterThanOrEqual(text);
    expect(contrast(line, palette.paper), tint).toBeGreaterThanOrEqual(outline);
  }
});

import type { Palette, Tone } from './theme.ts';

/** The contrast that text keeps on a tinted fill, and a tinted line on the background. They meet the high-contrast limits too. */
const CONTRAST = { text: 5.5, strongText: 7, line: 3, strongLine: 4.5 } as const;

/**
 * The colors of a shape that the author has tinted. The fill has at most `share` of the tint, and less if text would be hard to read. The line
 * moves toward the ink until it is visible.
 */
export function tintTone(tint: string, palette: Pick<Palette, 'paper' | 'ink' | 'softInk'>, share: number): Tone {
  const { paper, ink, softInk } = palette;
  const isStrong = softInk === ink;
  const steps = Array.from({ length: 21 }, (_, at) => at / 20);
  const fill = steps
    .map((step) => mix(paper, tint, share * (1 - step)))
    .find((color) => contrast(color, softInk) >= (isStrong ? CONTRAST.strongText : CONTRAST.text));
  const line = steps
    .map((step) => mix(tint, ink, step))
    .find((color) => contrast(color, paper) >= (isStrong ? CONTRAST.strongLine : CONTRAST.line));
  return { line: line ?? ink, fill: fill ?? paper, ink };
}

function channelsOf(color: string): number[] {
  return [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16));
}

function mix(base: string, added: string, share: number): string {
  const other = channelsOf(added);
  const mixed = channelsOf(base).map((value, at) => Math.round(value + ((other[at] ?? value) - value) * share));
  return `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}

/** The contrast ratio of WCAG 2.2. */
function contrast(a: string, b: string): number {
  const [first, second] = [luminance(a) + 0.05, luminance(b) + 0.05];
  return Math.max(first, second) / Math.min(first, second);
}

function luminance(color: string): number {
  const [red = 0, green = 0, blue = 0] = channelsOf(color)
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

// Colors are #rrggbb.

export function mix(base: string, added: string, share: number): string {
  const other = channelsOf(added);
  return colorOf(channelsOf(base).map((value, at) => value + ((other[at] ?? value) - value) * share));
}

/** A pale color for a dark background: it has the same hue, and differs from `paper` as it does from white. */
export function shadeOf(pale: string, paper: string): string {
  const own = channelsOf(pale);
  const [least, most] = [Math.min(...own), Math.max(...own)];
  return colorOf(channelsOf(paper).map((value, at) => value + 1.5 * ((own[at] ?? 0) - least) + 255 - most));
}

/** The contrast ratio of WCAG 2.2. */
export function contrast(a: string, b: string): number {
  const [first, second] = [luminance(a) + 0.05, luminance(b) + 0.05];
  return Math.max(first, second) / Math.min(first, second);
}

/** The least contrast of text (WCAG 2.2, 1.4.3). */
export const TEXT_CONTRAST = 4.5;

const STEPS = Array.from({ length: 21 }, (_, at) => at / 20);

/** Moves a color toward another one until it has the least contrast against a third. */
export function withContrast(color: string, toward: string, against: string, least: number): string {
  return STEPS.map((step) => mix(color, toward, step)).find((one) => contrast(one, against) >= least) ?? toward;
}

function colorOf(channels: readonly number[]): string {
  return `#${channels.map((value) => Math.min(255, Math.round(value)).toString(16).padStart(2, '0')).join('')}`;
}

function channelsOf(color: string): number[] {
  return [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16));
}

function luminance(color: string): number {
  const [red = 0, green = 0, blue = 0] = channelsOf(color)
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

import { mix, withContrast } from '#formats/colors.ts';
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
  return {
    line: withContrast(tint, ink, paper, isStrong ? CONTRAST.strongLine : CONTRAST.line),
    fill: withContrast(mix(paper, tint, share), paper, softInk, isStrong ? CONTRAST.strongText : CONTRAST.text),
    ink,
  };
}

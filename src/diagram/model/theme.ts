import type { DrawingStyle } from '#core/model/design.ts';
import { HELVETICA, type Typeface } from '#formats/fonts.ts';
import type { RowState } from './cardParts.ts';

export type { DrawingStyle };
export type DrawingTheme = 'light' | 'dark';

/** The style, theme and contrast of a diagram. */
export interface DiagramAppearance {
  readonly style: DrawingStyle;
  readonly theme: DrawingTheme;
  /** High contrast: at least 7:1 for text and 4.5:1 for frames (WCAG 2.2, 1.4.6). */
  readonly contrast?: 'normal' | 'more';
}

/** Matching stroke, fill and text colors. */
export interface Tone {
  readonly line: string;
  readonly fill: string;
  readonly ink: string;
}

/** The font and colors of one style in one theme. Every text color has a contrast of at least 4.5 against its backgrounds (WCAG 2.2, 1.4.3). */
export interface Palette {
  readonly font: Typeface;
  readonly paper: string;
  readonly ink: string;
  readonly softInk: string;
  readonly group: Tone;
  readonly active: Tone;
  readonly card: Tone;
  readonly good: Tone;
  readonly caution: Tone;
  readonly bad: Tone;
  readonly note: Tone;
  /** The background of a standby row. */
  readonly standby: string;
  /** The colors that distinguish networks and SAN fabrics. */
  readonly series: readonly [string, ...string[]];
  readonly replication: string;
  readonly use: string;
  readonly path: string;
  readonly dependency: string;
}

const workbenchLight: Palette = {
  font: HELVETICA,
  paper: '#ffffff',
  ink: '#17202b',
  softInk: '#4d5866',
  group: { line: '#c5cdd8', fill: '#f5f7fa', ink: '#17202b' },
  active: { line: '#7f8ea3', fill: '#e4e9f0', ink: '#17202b' },
  card: { line: '#aeb9c7', fill: '#ffffff', ink: '#17202b' },
  good: { line: '#2c8f47', fill: '#eaf7ed', ink: '#17622d' },
  caution: { line: '#a87400', fill: '#fff6dc', ink: '#6f4b00' },
  bad: { line: '#cf3636', fill: '#fdeeee', ink: '#a31d1d' },
  note: { line: '#2f68b8', fill: '#eaf2fc', ink: '#1d4f96' },
  standby: '#f0f2f5',
  series: ['#0b7285', '#b3560f', '#7048b8', '#5f7014', '#a32d72', '#3b5bdb', '#8a6500', '#1f7a4d'],
  replication: '#2257a0',
  use: '#4d5866',
  path: '#66717f',
  dependency: '#6236b0',
};

const workbenchDark: Palette = {
  font: HELVETICA,
  paper: '#10151c',
  ink: '#e9eef4',
  softInk: '#b0bbc8',
  group: { line: '#384454', fill: '#171e27', ink: '#e9eef4' },
  active: { line: '#7488a1', fill: '#243042', ink: '#e9eef4' },
  card: { line: '#4a596b', fill: '#1d2631', ink: '#e9eef4' },
  good: { line: '#46b364', fill: '#14301d', ink: '#8be0a2' },
  caution: { line: '#d6a72c', fill: '#332908', ink: '#f5d373' },
  bad: { line: '#ec6a6a', fill: '#3b191b', ink: '#ffaeae' },
  note: { line: '#6aa3ee', fill: '#15283f', ink: '#a9cdfb' },
  standby: '#161c25',
  series: ['#5ccfe0', '#f5a462', '#b9a0f5', '#b9cc5c', '#f08fc6', '#91a7ff', '#e6c24d', '#63d69b'],
  replication: '#8db9f5',
  use: '#b0bbc8',
  path: '#93a0af',
  dependency: '#c4a9ff',
};

export const PALETTES: Readonly<Record<DrawingTheme, Palette>> = { light: workbenchLight, dark: workbenchDark };

const STRONG_INK = {
  light: { paper: '#ffffff', ink: '#000000', good: '#0a4a1e', caution: '#4f3500', bad: '#7d0d0d', note: '#0f3468' },
  dark: { paper: '#000000', ink: '#ffffff', good: '#a8f0bb', caution: '#ffe59c', bad: '#ffc7c7', note: '#c6dffd' },
} as const;

/** The high-contrast form of a palette: frames as dark as their text, and no gray text. */
export function strengthen(palette: Palette, theme: DrawingTheme): Palette {
  const { paper, ink, ...inks } = STRONG_INK[theme];
  const drawn = (tone: Tone, color: string): Tone => ({ ...tone, line: color, ink: color });
  return {
    ...palette,
    paper,
    ink,
    softInk: ink,
    group: { line: ink, fill: paper, ink },
    active: drawn(palette.active, ink),
    card: { line: ink, fill: paper, ink },
    good: drawn(palette.good, inks.good),
    caution: drawn(palette.caution, inks.caution),
    bad: drawn(palette.bad, inks.bad),
    note: drawn(palette.note, inks.note),
    replication: inks.note,
    use: ink,
    path: ink,
  };
}

export function rowTone(tone: RowState['tone'], palette: Palette): Tone {
  const plain = { ...palette.card, line: palette.softInk, ink: palette.softInk };
  const standby = { ...plain, fill: palette.standby };
  return { plain, standby, active: palette.good, caution: palette.caution, bad: palette.bad }[tone];
}

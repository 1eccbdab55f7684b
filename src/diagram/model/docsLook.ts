import type { LookName, Role, Shaped, ShapeName } from '#core/model/look.ts';
import { HELVETICA, typefaceOf, type Typeface } from '#formats/fonts.ts';

/** How a role is drawn. A color is #rrggbb, or one of the names that the Kolab documentation uses. */
export interface Pen {
  readonly line: string;
  readonly fill?: string;
  /** Default: the ink of the form. */
  readonly ink?: string;
  readonly pattern?: 'dashed' | 'dotted';
  readonly width?: number;
}

/** The colors of a look in one theme. */
export interface LookColors {
  readonly paper: string;
  readonly ink: string;
  readonly pens: Readonly<Record<Role, Pen>>;
  /** The colors that tell networks and fabrics apart. Without any, their lines are plain. */
  readonly series: readonly string[];
}

/** A look of the Graphviz style. */
export interface Look {
  /** A brief look shows what Kolab's graphs show: no standbys, no words for healthy states, and colors only where DRBD has roles. */
  readonly isBrief: boolean;
  readonly font: Typeface;
  /** In points. */
  readonly textSize: number;
  readonly titleSize: number;
  /** Titles are bold and at the left, and the gaps are narrower than Graphviz's own. */
  readonly isRefined: boolean;
  readonly shapes: Readonly<Record<Shaped, ShapeName>>;
  readonly light: LookColors;
  readonly dark: LookColors;
}

const MODERN: Look = {
  isBrief: false,
  font: HELVETICA,
  textSize: 12,
  titleSize: 13,
  isRefined: true,
  shapes: {
    frame: 'rounded',
    disk: 'cylinder',
    volume: 'folder',
    service: 'rounded',
    box: 'rounded',
    other: 'rounded',
  },
  light: {
    paper: '#ffffff',
    ink: '#1f2937',
    series: ['#0b7285', '#b3560f', '#7048b8', '#5f7014', '#a32d72', '#3b5bdb', '#8a6500', '#1f7a4d'],
    pens: {
      frame: { line: '#b6c0cf', fill: '#f5f7fb' },
      server: { line: '#9aa7ba', fill: '#ffffff' },
      active: { line: '#6b7a90', fill: '#e6ecf4' },
      down: { line: '#7f1d1d', fill: '#fde8e8', ink: '#7f1d1d', pattern: 'dotted', width: 2 },
      plain: { line: '#7c8aa0', fill: '#ffffff' },
      shared: { line: '#1d4ed8', fill: '#e0e9ff' },
      writable: { line: '#15803d', fill: '#dcfce7' },
      'read-only': { line: '#a16207', fill: '#fef9c3' },
      passive: { line: '#b91c1c', fill: '#fef2f2', pattern: 'dashed' },
      standby: { line: '#7c8aa0', fill: '#ffffff', ink: '#5b6575', pattern: 'dashed' },
      outdated: { line: '#a16207', fill: '#fde68a', pattern: 'dashed' },
      unavailable: { line: '#b91c1c', fill: '#fecaca', ink: '#7f1d1d', width: 2 },
      failed: { line: '#dc5454', fill: '#7f1d1d', ink: '#ffffff' },
      line: { line: '#5b6575' },
      replication: { line: '#1d4ed8', width: 1.6 },
      dependency: { line: '#6236b0' },
      interrupted: { line: '#b91c1c', pattern: 'dotted', width: 1.6 },
    },
  },
  dark: {
    paper: '#10151c',
    ink: '#e9eef4',
    series: ['#5ccfe0', '#f5a462', '#b9a0f5', '#b9cc5c', '#f08fc6', '#91a7ff', '#e6c24d', '#63d69b'],
    pens: {
      frame: { line: '#465467', fill: '#171e27' },
      server: { line: '#5b6b80', fill: '#10151c' },
      active: { line: '#8798b0', fill: '#283548' },
      down: { line: '#f87171', fill: '#2c1416', ink: '#fecaca', pattern: 'dotted', width: 2 },
      plain: { line: '#8798b0', fill: '#1d2631' },
      shared: { line: '#8db9f5', fill: '#17305a' },
      writable: { line: '#46b364', fill: '#14401f' },
      'read-only': { line: '#d6a72c', fill: '#332908' },
      passive: { line: '#ec6a6a', fill: '#2c1416', pattern: 'dashed' },
      standby: { line: '#8798b0', fill: '#10151c', ink: '#b0bbc8', pattern: 'dashed' },
      outdated: { line: '#e6c24d', fill: '#5a4507', pattern: 'dashed' },
      unavailable: { line: '#f87171', fill: '#5c1a1d', ink: '#fee2e2', width: 2 },
      failed: { line: '#b91c1c', fill: '#fca5a5', ink: '#2c0b0b' },
      line: { line: '#b0bbc8' },
      replication: { line: '#8db9f5', width: 1.6 },
      dependency: { line: '#c4a9ff' },
      interrupted: { line: '#f87171', pattern: 'dotted', width: 1.6 },
    },
  },
};

/** The disks of the Kolab documentation. What has failed is far darker than its red, which a healthy secondary has too. */
const KOLAB_FILLS = {
  writable: { line: 'green', fill: 'green', ink: 'black' },
  'read-only': { line: 'gold', fill: 'gold', ink: 'black' },
  passive: { line: 'red', fill: 'red', ink: 'black' },
  outdated: { line: 'red', fill: 'orange', ink: 'black', pattern: 'dashed' },
  unavailable: { line: 'red', fill: '#ffd6d6', ink: 'black', pattern: 'dashed', width: 2 },
  failed: { line: 'red', fill: '#5c0a0a', ink: '#ffffff', pattern: 'dotted', width: 2 },
  down: { line: 'red', pattern: 'dotted', width: 2 },
  interrupted: { line: 'red', pattern: 'dotted' },
} as const;

function kolabPens(line: string, gray: string, dependency: string): LookColors['pens'] {
  const pen = { line };
  return {
    ...KOLAB_FILLS,
    frame: pen,
    server: pen,
    active: { line: gray, fill: gray },
    plain: pen,
    shared: pen,
    standby: { line, pattern: 'dashed' },
    line: pen,
    replication: pen,
    dependency: { line: dependency },
  };
}

const KOLAB: Look = {
  isBrief: true,
  font: typefaceOf('Times'),
  textSize: 14,
  titleSize: 14,
  isRefined: false,
  shapes: { frame: 'box', disk: 'ellipse', volume: 'ellipse', service: 'ellipse', box: 'rounded', other: 'ellipse' },
  light: { paper: '#ffffff', ink: '#000000', series: [], pens: kolabPens('black', 'lightgrey', '#6236b0') },
  dark: { paper: '#10151c', ink: '#f1f3f5', series: [], pens: kolabPens('#f1f3f5', '#4a525c', '#c4a9ff') },
};

export const LOOKS: Readonly<Record<LookName, Look>> = { modern: MODERN, kolab: KOLAB };

/** The names in the Kolab look, as Graphviz paints them. */
const NAMED: Readonly<Record<string, string>> = {
  black: '#000000',
  gold: '#ffd700',
  green: '#00ff00',
  lightgrey: '#d3d3d3',
  orange: '#ffa500',
  red: '#ff0000',
};

/** The color of a pen as #rrggbb. */
export function hexOf(color: string): string {
  return NAMED[color] ?? color;
}

/** Which of a look's shapes a type of box has. The type is also the first class of its node in DOT. */
export function shapedAs(type: string): Shaped {
  if (type === 'disk' || type === 'lun') return 'disk';
  if (type === 'volume' || type === 'export') return 'volume';
  return type === 'service' || type === 'box' ? type : 'other';
}

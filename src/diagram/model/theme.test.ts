import { LOOKS } from './docsLook.ts';
import { describe, expect, test } from 'vitest';
import { paletteFor } from './paletteFor.ts';
import type { Palette } from './theme.ts';

/** Relative luminance of a hex color (WCAG 2.2, "relative luminance"). */
function luminance(hex: string): number {
  const [r = 0, g = 0, b = 0] = [1, 3, 5].map((at) => {
    const value = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a: string, b: string): number {
  const [light = 0, dark = 0] = [luminance(a), luminance(b)].sort((x, y) => y - x);
  return (light + 0.05) / (dark + 0.05);
}

/** Every text color with each background that it can appear on. Text in an unfilled shape is on the page or on a frame. */
function pairs(palette: Palette): [string, string, string][] {
  const { paper, group, active } = palette;
  const tones = (['group', 'active', 'card', 'good', 'caution', 'bad', 'note'] as const).flatMap((name) => {
    const { fill, ink } = palette[name];
    return (fill === 'none' ? [paper] : [fill]).map((surface): [string, string, string] => [name, ink, surface]);
  });
  const cards = [palette.card, palette.good, palette.caution, palette.bad].map((tone) => tone.fill);
  return [
    ...tones,
    ...[paper, group.fill, active.fill, ...cards]
      .filter((surface) => surface !== 'none')
      .map((surface): [string, string, string] => ['ink', palette.ink, surface]),
    ['softInk', palette.softInk, palette.card.fill === 'none' ? paper : palette.card.fill],
  ];
}

describe.each(['light', 'dark'] as const)('on %s paper', (theme) => {
  const palette = paletteFor({ style: 'workbench', theme }, 'modern');

  test('every text of Workbench stands out from its surface', () => {
    for (const [name, ink, surface] of pairs(palette)) {
      expect(contrast(ink, surface), `${name} ${ink} on ${surface}`).toBeGreaterThanOrEqual(4.5);
    }
  });

  test('the lines of Workbench stand out from the paper', () => {
    for (const line of [palette.replication, palette.use, palette.path]) {
      expect(contrast(line, palette.paper)).toBeGreaterThanOrEqual(3);
    }
  });

  test.each(Object.entries(LOOKS))('the text and lines of the %s look stand out', (_name, { [theme]: colors }) => {
    const names = {
      black: '#000000',
      green: '#00ff00',
      red: '#ff0000',
      gold: '#ffd700',
      orange: '#ffa500',
      lightgrey: '#d3d3d3',
    };
    const hex = (color) => names[color] ?? color;
    expect(colors.paper).toBe(palette.paper);
    for (const [role, { fill = colors.paper, ink = colors.ink }] of Object.entries(colors.pens)) {
      expect(contrast(hex(ink), hex(fill)), role).toBeGreaterThanOrEqual(4.5);
    }
    const lines = ['line', 'replication', 'dependency', 'interrupted'].map((role) => colors.pens[role].line);
    for (const line of [...lines, ...colors.series])
      expect(contrast(hex(line), colors.paper), line).toBeGreaterThanOrEqual(3);
  });
});

describe.each(['light', 'dark'] as const)('with more contrast, on %s paper', (theme) => {
  const palette = paletteFor({ style: 'workbench', theme, contrast: 'more' }, 'modern');

  test('all text has a contrast of 7 to 1', () => {
    for (const [name, ink, surface] of pairs(palette)) {
      expect(contrast(ink, surface), `${name} ${ink} on ${surface}`).toBeGreaterThanOrEqual(7);
    }
  });

  test('all frames and lines have a contrast of 4.5 to 1', () => {
    for (const { line, fill } of [palette.group, palette.active, palette.card, palette.good, palette.bad]) {
      expect(Math.min(contrast(line, palette.paper), contrast(line, fill))).toBeGreaterThanOrEqual(4.5);
    }
    for (const line of [palette.replication, palette.use, palette.path]) {
      expect(contrast(line, palette.paper)).toBeGreaterThanOrEqual(4.5);
    }
  });
});

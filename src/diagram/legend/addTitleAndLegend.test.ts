import { describe, expect, test } from 'vitest';
import { HELVETICA } from '#formats/fonts.ts';
import { templateDesign } from '#tests/support/drbdVariants.ts';
import { engine } from '#engine/engine.ts';
import type { Drawing, Shape } from '../drawing/drawing.ts';
import { writeSvg } from '../image/writeSvg.ts';
import { PALETTES, type DrawingStyle } from '../model/theme.ts';
import { addTitleAndLegend } from './addTitleAndLegend.ts';
import { legendOf } from './legendOf.ts';

const LOOK = ['light', PALETTES.light] as const;
const drawing: Drawing = {
  view: { x: -4, y: -4, width: 300, height: 50 },
  title: 'Pair',
  description: '',
  paper: '#ffffff',
  ink: '#000000',
  font: HELVETICA,
  items: [],
};

function wordsOf(
  name: Parameters<typeof templateDesign>[0],
  style: DrawingStyle,
  failed: readonly string[] = [],
): string[] {
  const events = failed.map((elementId) => ({ type: 'fail', elementId }) as const);
  return legendOf(engine.draw(engine.analyze(templateDesign(name), events)), style).map(({ words }) => words);
}

describe('the legend explains what the diagram shows, and nothing else', () => {
  test('of a DRBD pair in the docs style', () => {
    expect(wordsOf('drbd-single-primary', 'docs')).toEqual([
      'active server',
      'read-write',
      'no access (healthy secondary)',
    ]);
  });

  test('with lines in the workbench style', () => {
    expect(wordsOf('drbd-single-primary', 'workbench')).toContain('replication');
    expect(wordsOf('san', 'workbench')).toContain('storage path');
    expect(wordsOf('nas', 'docs')).not.toContain('replication');
  });

  test('with a failure', () => {
    expect(wordsOf('drbd-single-primary', 'docs', ['server-alice'])).toContain('failed');
    expect(wordsOf('drbd-single-primary', 'docs')).not.toContain('failed');
    expect(wordsOf('drbd-single-primary', 'workbench', ['server-alice'])).toContain('interrupted');
    expect(wordsOf('drbd-single-primary', 'workbench')).not.toContain('interrupted');
  });
});

const texts = (shapes: readonly Shape[] = []): string[] =>
  shapes.flatMap((shape) => ('text' in shape ? [shape.text] : []));

test('the title is above the diagram, and adds to its height', () => {
  const titled = addTitleAndLegend(drawing, { title: ' Mail\nof <all> ', legend: [] }, ...LOOK);
  expect(titled.view).toEqual({ x: -4, y: -34, width: 300, height: 80 });
  expect(texts(titled.around)).toEqual(['Mail of <all>']);
  expect(writeSvg(titled)).toContain('>Mail of &lt;all&gt;</text>');
});

test('entries that do not fit side by side wrap into rows below the diagram', () => {
  const legend = Array.from({ length: 6 }, () => ({ sample: 'replication', words: 'replication' }) as const);
  const explained = addTitleAndLegend(drawing, { title: '', legend }, ...LOOK);
  const rows = new Set((explained.around ?? []).flatMap((shape) => (shape.tag === 'text' ? [shape.y] : [])));
  expect(rows.size).toBe(2);
  expect(explained.view.height).toBe(50 + 10 + 2 * 20);
  const right = (explained.around ?? []).map((shape) => (shape.tag === 'text' ? shape.x : 0));
  expect(Math.max(...right)).toBeLessThan(296);
});

test('the legend is centered like the title', () => {
  const { around = [], view } = addTitleAndLegend(
    drawing,
    { title: 'Pair', legend: [{ sample: 'use', words: 'uses' }] },
    ...LOOK,
  );
  const [title, words] = around.filter((shape) => shape.tag === 'text');
  expect(title?.x).toBe(view.x + view.width / 2);
  // Sample, gap and word are 22, 6 and 23 points wide.
  expect(words?.x).toBeCloseTo(view.x + view.width / 2 - 51 / 2 + 28, 0);
});

test('a small diagram is widened to fit its title and legend, and centered', () => {
  const small = addTitleAndLegend(
    { ...drawing, view: { x: 0, y: 0, width: 100, height: 50 } },
    { title: 'Pair', legend: [] },
    ...LOOK,
  );
  expect(small.view).toMatchObject({ x: -60, width: 220 });
});

test('without either, the drawing is the same object', () => {
  expect(addTitleAndLegend(drawing, { title: '', legend: [] }, ...LOOK)).toBe(drawing);
});

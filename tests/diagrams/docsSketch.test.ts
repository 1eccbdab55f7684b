import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import { withHiddenLayers } from '../../src/diagram/model/setLayers.ts';
import { engine } from '../../src/engine/engine.ts';
import { Arrow, Box, Frame, Service, Tier } from '../../src/kinds/common/index.ts';
import { printDrawio } from '../../src/diagram/image/printImage.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { drawingOf, layoutOf, templateNamed, TEMPLATES } from './drawingOf.ts';
import { withRandomSketch } from './generatedSketches.ts';
import { exportDot, importedDot } from './importedDot.ts';

const STYLES = ['docs', 'workbench'] as const;
const box = (id: string, more: object = {}) => ({ id, type: 'box', name: id, icon: 'none', ...more });
const frame = (id: string, more: object = {}) => ({ id, type: 'frame', name: id, ...more });
const arrow = (id: string, fromId: string, toId: string, more: object = {}) => ({
  id,
  type: 'arrow',
  name: '',
  fromId,
  toId,
  direction: 'forward',
  line: 'solid',
  ...more,
});
const sketch = (elements: readonly { id: string; type: string; name: string }[], base = engine.newDesign('')): Design =>
  putElements(
    base,
    elements.map((element, order) => ({ ...element, order })),
  );
const diagramOf = (design: Design) => engine.draw(engine.analyze(design), []);

const SKETCH = sketch([
  frame('outer', { color: '#2f68b8' }),
  frame('inner', { frameId: 'outer' }),
  frame('empty', { frameId: 'outer' }),
  box('a', {
    frameId: 'inner',
    icon: 'firewall',
    color: '#ffd700',
    description: 'one\ntwo',
    availabilityPercent: 99.5,
  }),
  box('b', { frameId: 'outer' }),
  box('c'),
  box('users', { icon: 'users', callsIds: ['pair'] }),
  { id: 'pair', type: 'tier', name: 'pair', needs: 'one', memberIds: ['c', 'd'], callsIds: ['a'] },
  box('d'),
  arrow('first', 'a', 'b', { line: 'dotted', color: '#cf3636', name: 'x\ny' }),
  arrow('second', 'a', 'b', { line: 'dashed', direction: 'both' }),
  arrow('third', 'a', 'b', { line: 'dashed', direction: 'both' }),
  arrow('loop', 'b', 'b', { line: 'bold' }),
  arrow('between', 'users', 'inner', { direction: 'none' }),
]);
const NESTED_ARROWS = sketch(
  [
    arrow('inward', 'outer', 'a'),
    arrow('outward', 'inner', 'outer'),
    arrow('round', 'inner', 'inner'),
    arrow('away', 'empty', 'c'),
  ],
  SKETCH,
);

test('Workbench draws every arrow, each from the border of one end to that of the other', async () => {
  const { items } = await drawingOf(NESTED_ARROWS);
  const lines = items.flatMap(({ connector }) => connector ?? []);
  expect(lines).toHaveLength(11);
  expect(items.map(({ key }) => key)).toContain('arrow users~needs-pair');
  for (const { fromKey, toKey, points } of lines) {
    for (const [key, [px, py]] of [
      [fromKey, points[0]!],
      [toKey, points.at(-1)!],
    ] as const) {
      const { x, y, width, height } = items.find((item) => item.key === key)!.frame!;
      expect(Math.abs(Math.max(x - px, px - x - width, y - py, py - y - height)), key).toBeLessThan(14);
    }
  }
});

describe('the Graphviz style', () => {
  test('puts services in their servers, and each tier below the one that depends on it', async () => {
    const design = templateNamed('web-application');
    const { items } = await drawingOf(design, [], 'docs');
    const itemOf = (key: string) => items.find((item) => item.key === key)!;
    for (const { id, serverId } of engine.analyze(design).index.all(Service))
      expect(itemOf(`box ${id}`).parentKey).toBe(`group ${serverId}`);
    for (const { connector } of items.filter(({ key }) => key.includes('~needs-'))) {
      const [upper, lower] = [itemOf(connector!.fromKey).frame!, itemOf(connector!.toKey).frame!];
      expect(upper.y + upper.height).toBeLessThan(lower.y);
    }
  });

  test('ends an arrow to a hidden service at its server', () => {
    const base = templateNamed('postgresql-drbd');
    const [service] = engine.analyze(base).index.all(Service);
    const design = withHiddenLayers(sketch([box('a'), arrow('one', 'a', service!.id)], base), ['service-database']);
    expect(diagramOf(design).arrows.find(({ elementId }) => elementId === 'one')?.to).toBe(service!.serverId);
  });

  test('marks the broken path without color', async () => {
    const { items } = await drawingOf(SKETCH, ['a'], 'docs');
    const marked = items.filter(({ label }) => /broken|unavailable|failed/.test(label));
    expect(marked.map(({ key }) => key)).toEqual(
      expect.arrayContaining(['box a', 'box users', 'group pair', 'arrow pair~needs-a', 'arrow users~needs-pair']),
    );
    const isMarked = ({ strokeDasharray, text = '' }) =>
      strokeDasharray !== undefined || /failed|unavailable/.test(text);
    for (const { key, shapes } of marked) expect(shapes.some(isMarked), key).toBe(true);
  });

  test.each(TEMPLATES.map(([id, base], at) => [id, base, at] as const))(
    'lays out a random sketch around %s',
    async (_id, base, seed) => {
      const design = withRandomSketch(base, { boxes: 5, frames: 3, arrows: 8, dependencies: 3 }, seed);
      const { items } = await drawingOf(patchView(design, { direction: seed % 2 === 0 ? 'TB' : 'LR' }), [], 'docs');
      for (const { key, frame: inner, parentKey } of items.filter((item) => item.parentKey !== undefined)) {
        const outer = items.find((item) => item.key === parentKey)!.frame!;
        const margins = [
          inner!.x - outer.x,
          inner!.y - outer.y,
          outer.x + outer.width - inner!.x - inner!.width,
          outer.y + outer.height - inner!.y - inner!.height,
        ];
        expect(Math.min(...margins), key).toBeGreaterThanOrEqual(0);
      }
    },
  );
});

/** The boxes, frames, arrows, tiers and dependencies of a design, with names for ids. */
function sketchOf(design: Design): string[] {
  const { index } = engine.analyze(design);
  const named = (value: unknown): unknown =>
    Array.isArray(value) ? value.map((one) => String(named(one))).sort() : (index.get(String(value))?.name ?? value);
  const dependents = index.all(Service).map(({ name, callsIds }) => ({ name, callsIds }));
  return [...index.all(Box), ...index.all(Frame), ...index.all(Arrow), ...index.all(Tier), ...dependents]
    .map((element) =>
      JSON.stringify(
        Object.entries(element)
          .filter(
            ([key, value]) => !['id', 'order', 'note'].includes(key) && value !== undefined && String(value) !== '',
          )
          .map(([key, value]) => [key, /Ids?$/.test(key) ? named(value) : value])
          .map((entry) => JSON.stringify(entry))
          .sort(),
      ),
    )
    .sort();
}

test.each([
  ['a sketch', NESTED_ARROWS],
  ['kolab-tiers', templateNamed('kolab-tiers')],
  ['web-application', templateNamed('web-application')],
  ['drbd-two-sites', templateNamed('drbd-two-sites')],
])('the DOT of %s imports with its boxes, frames, arrows, tiers and dependencies', async (_name, design) => {
  expect(sketchOf((await importedDot(exportDot(design))).design)).toEqual(sketchOf(design));
});

function elementsIn(xml: string | XmlElement): XmlElement[] {
  const root = typeof xml === 'string' ? parseXml(xml).root! : xml;
  return [root, ...root.children.flatMap((child) => (child instanceof XmlElement ? elementsIn(child) : []))];
}

describe.each(STYLES)('labels in the %s style', (style) => {
  const squeeze = (texts: readonly string[]) => texts.join('').replace(/\s/g, '');
  const svgText = (svg: string) => squeeze(elementsIn(svg).flatMap((one) => (one.name === 'text' ? one.text : [])));

  test.each(['"];x[a="', '\\N\\G\\l\\', '<b id="m">&amp;</b>', 'up\n\ndown', '{a|<p>b}', ']]>;html=0', 'a\u202eb'])(
    '%j stays text in DOT, SVG and draw.io',
    async (text) => {
      const design = sketch([
        frame('f', { name: `1${text}` }),
        box('a', { name: `2${text}`, description: `3${text}`, frameId: 'f' }),
        box('b'),
        { id: 't', type: 'tier', name: `4${text}`, needs: 'one', memberIds: ['b'] } as never,
        arrow('r', 'a', 'b', { name: `5${text}` }),
      ]);
      const render = async (format: string) => (await renderDesign(design, { format, style, embed: false })) as string;
      const values = elementsIn(await render('drawio')).map(({ attributes }) =>
        (attributes['value'] ?? '').replaceAll('<br>', '').replaceAll('&nbsp;', ''),
      );
      const markup = elementsIn(`<p>${values.join('')}</p>`);
      expect(markup.filter(({ name, attributes }) => !['p', 'b', 'font'].includes(name) || 'id' in attributes)).toEqual(
        [],
      );
      const shown = {
        dot: svgText((await loadGraphviz()).layout(await render('dot'), 'svg', 'dot')),
        placed: svgText(
          (await loadGraphviz()).layout(await renderDesign(design, { placed: true, style }), 'svg', 'dot'),
        ),
        svg: svgText(await render('svg')),
        drawio: squeeze([markup[0]!.text]),
      };
      for (const [format, all] of Object.entries(shown)) {
        for (const number of '12345') expect(all, format).toContain(squeeze([number, text]));
      }
    },
  );
});

test.each(STYLES)('draw.io in the %s style has the colors, the line styles and connected ends', async (style) => {
  const diagram = engine.draw(engine.analyze(NESTED_ARROWS));
  // Without their types, all elements keep their ids.
  const xml = printDrawio(await layoutOf(diagram, style), { ...diagram, types: {} }, { style, theme: 'light' });
  const cells = new Map(elementsIn(xml).map(({ attributes }) => [attributes['id'], attributes]));
  const edges = [...cells.values()].filter((cell) => cell['edge'] === '1');
  expect(edges).toHaveLength(11);
  for (const { source, target } of edges)
    expect([cells.get(source)?.['vertex'], cells.get(target)?.['vertex']]).toEqual(['1', '1']);
  expect(cells.get('arrow-first~line')?.['style']).toMatch(/strokeColor=#c.3.3.;.*dashed=1;dashPattern=1 3;/);
  expect(cells.get('arrow-second~line')?.['style']).toMatch(/dashed=1;startArrow=block;endArrow=block;/);
  expect(cells.get('arrow-loop~line')?.['style']).toMatch(/strokeWidth=2(\.\d)?;/);
  expect(cells.get('arrow-users~needs-pair')?.['style']).toContain(style === 'docs' ? 'endFill=0' : 'startArrow=oval');
  expect(cells.get('box-a')).toMatchObject({
    parent: 'group-inner',
    style: expect.stringMatching(/fillColor=#ff[ef]/),
  });
  expect(cells.get('group-inner')?.['parent']).toBe('group-outer');
});

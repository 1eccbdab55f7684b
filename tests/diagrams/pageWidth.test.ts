import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { DRAWING_NAMES, drawnDesign } from '../support/caseDesigns.ts';
import { defectsOf } from './defectsOf.ts';
import { drawingOf, templateNamed, TEMPLATES } from './drawingOf.ts';

const MM = 96 / 25.4;

async function expectOnPage(design) {
  const svg = await renderDesign(design, { format: 'svg', style: 'workbench', width: 170, embed: true });
  const [, units, width, height] = /viewBox="\S+ \S+ (\S+) \S+" width="(\S+)" height="(\S+)"/.exec(svg).map(Number);
  const smallest = Math.min(...[...svg.matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size)));
  expect(width / MM).toBeLessThan(170.01);
  expect(height / MM).toBeLessThan(250.01);
  expect((0.75 * smallest * width) / units).toBeGreaterThanOrEqual(6);
  expect(await defectsOf(patchView(design, { pageWidth: 170 }))).toEqual([]);
}

describe('Workbench at 170 mm', () => {
  test.each(TEMPLATES)('%s fits A4 with readable text', (_id, design) => expectOnPage(design));

  describe('drawn designs', () => {
    const itemsOf = async (name, view) =>
      (await drawingOf(patchView(drawnDesign(name), { pageWidth: 170, ...view }))).items;
    const framesOf = (items, type) =>
      items.filter(({ key }) => key.startsWith(`group ${type}-`)).map(({ frame }) => frame);

    test.each(DRAWING_NAMES)('%s fits A4 with readable text', (name) => expectOnPage(drawnDesign(name)));

    test('three racks are drawn once, with the replica sets as rows across them', async () => {
      const items = await itemsOf('gluster', { shownLayers: ['sites'] });
      expect(framesOf(items, 'site')).toHaveLength(3);
      expect(['x', 'y'].map((axis) => new Set(framesOf(items, 'server').map((frame) => frame[axis])).size)).toEqual([
        3, 2,
      ]);
    });

    test('twin sites have one size and line up', async () => {
      const [first, second] = framesOf(await itemsOf('two-sites'), 'site').sort((a, b) => b.width - a.width);
      expect({ ...second, y: first.y }).toEqual(first);
    });

    test('arrows between neighbors are straight', async () => {
      const arrows = (await itemsOf('linode')).filter(({ label }) => label.startsWith('wsrep'));
      expect(arrows.map(({ connector }) => connector.points.length)).toEqual([2, 2]);
    });
  });
});

test('a figure that cannot be read at its width has a warning', async () => {
  const warnings = [];
  await renderDesign(templateNamed('groupware'), {
    format: 'svg',
    style: 'workbench',
    width: 50,
    onWarning: (text) => warnings.push(text),
  });
  expect(warnings).toEqual([expect.stringMatching(/^At a width of 50 mm, the smallest text has only \d\.\d pt/)]);
});

test.each([0, NaN, '170', 5_000])('the width %s is refused', async (width) => {
  await expect(renderDesign(templateNamed('nas'), { width })).rejects.toThrow('millimeters from 50 to 2000');
});

test('a figure that is too tall for a slide has a warning', async () => {
  const warnings = [];
  await renderDesign(templateNamed('groupware'), {
    style: 'workbench',
    view: 'everything',
    width: 300,
    onWarning: (text) => warnings.push(text),
  });
  expect(warnings).toEqual([expect.stringContaining('taller than its page')]);
});

test('a PNG has the width of its page in print', async () => {
  const png = Buffer.from(
    await renderDesign(templateNamed('san-fabrics'), { format: 'png', style: 'workbench', width: 170 }),
  );
  expect((1_000 * png.readUInt32BE(16)) / png.readUInt32BE(png.indexOf('pHYs') + 4)).toBeCloseTo(170, 1);
});

test.each(TEMPLATES)('compact servers are narrower in %s', async (_id, design) => {
  const widthWithout = async (...layers) => {
    const { items } = await drawingOf(patchView(design, { hiddenLayers: [...design.view.hiddenLayers, ...layers] }));
    return items.reduce((sum, { key, frame }) => sum + (key.startsWith('group server-') ? frame.width : 0), 0);
  };
  expect(await widthWithout('details')).toBeLessThan(0.85 * (await widthWithout()));
});

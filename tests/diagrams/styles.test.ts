import { describe, expect, test } from 'vitest';
import { HELVETICA } from '#formats/fonts.ts';
import { bundleDesign } from '#api/bundleDesign.ts';
import { renderDesign, renderViews } from '#api/renderDesign.ts';
import { writeDocument } from '#api/writeDocument.ts';
import { putElements } from '#core/edits/edit.ts';
import { patchView } from '#core/edits/patchView.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { publishDrawing } from '#diagram/image/publishDrawing.ts';
import { writeDrawio } from '#diagram/image/writeDrawio.ts';
import { writePlacedDot } from '#diagram/image/writePlacedDot.ts';
import { engine } from '#engine/engine.ts';
import { drawDot, MAX_RANKED_EDGES } from '#platform/layout/graphviz.ts';
import { drawingOf, templateNamed, TEMPLATES } from './drawingOf.ts';
import { importedDot } from './importedDot.ts';

const NAS = templateNamed('nas');
const GRID = { direction: 'column', items: ['filer-nas1', 'cluster-kolab'] };

describe('the style of a figure', () => {
  test.each([
    [{}, {}, 'docs'],
    [{ style: 'docs' }, {}, 'docs'],
    [{ graphviz: true }, {}, 'docs'],
    [{ style: 'docs', graphviz: true, grid: GRID }, {}, 'docs'],
    [{ grid: GRID }, {}, 'workbench'],
    [{ style: 'docs', grid: GRID }, {}, 'workbench'],
    [{ style: 'docs', positions: { 'filer-nas1': { x: 0, y: 0 } } }, {}, 'workbench'],
    [{ style: 'workbench' }, {}, 'workbench'],
    [{ style: 'workbench', graphviz: true }, {}, 'workbench'],
    [{ style: 'workbench' }, { style: 'docs' }, 'docs'],
    [{}, { style: 'workbench' }, 'workbench'],
  ])('of the view %j with the options %j is %s', async (view, options, style) => {
    const design = patchView(NAS, view);
    const wanted = await renderDesign(design, { style });
    expect(await renderDesign(design, options)).toBe(wanted);
    expect(await renderDesign(design, { ...options, view: 'Main' })).toBe(wanted);
    expect(await renderViews(design, options)).toEqual([{ path: 'main.svg', content: wanted }]);
    expect(engine.load(printDesign(design)).value.view).toEqual(design.view);
  });

  test('is Workbench for one of several views that specifies none', async () => {
    const design = { ...NAS, views: [{ ...NAS.view, name: 'Other' }] };
    expect(await renderDesign(design, {})).toBe(await renderDesign(design, { style: 'workbench' }));
  });

  test.each(TEMPLATES)('is Graphviz for the template %s, which has the Modern look', async (_id, design) => {
    expect(design.look).toBe('modern');
    expect(await renderDesign(design, { format: 'dot' })).not.toContain('pos=');
  });
});

test('the page for Sphinx includes the DOT of Graphviz as it is, and the DOT of Workbench is placed', async () => {
  const filesOf = async (style) =>
    Object.fromEntries((await renderViews(NAS, { style, pages: ['rst'] })).map((one) => [one.path, one.content]));
  expect(await filesOf('docs')).toEqual({
    'main.svg': await renderDesign(NAS, {}),
    'main.dot': await renderDesign(NAS, { format: 'dot' }),
    'figures.rst': expect.stringContaining('.. graphviz:: main.dot'),
  });
  const placed = await renderDesign(NAS, { style: 'workbench', placed: true });
  expect(await filesOf('workbench')).toMatchObject({ 'main.dot': placed, 'main.placed.dot': placed });
});

describe('the look', () => {
  test('of the options replaces that of the design', async () => {
    const svg = await renderDesign(NAS, { look: 'kolab', embed: true });
    expect(svg).toBe(await renderDesign({ ...NAS, look: 'kolab' }, { embed: true }));
    await expect(renderDesign(NAS, { look: 'retro' })).rejects.toThrow('modern');
    await expect(writeDocument(NAS, { look: 'retro' })).rejects.toThrow('modern');
  });

  test('of an imported graph is Kolab, with what the graph does differently', async () => {
    expect((await importedDot('digraph { node [shape=box, style=rounded]; a -> b }')).design.look.base).toBe('kolab');
    expect((await importedDot('digraph { a -> b }')).design.look).toEqual({
      base: 'kolab',
      shapes: { box: 'ellipse' },
    });
  });
});

test.each([
  ['box', 'fillColor=yellow'],
  ['box, style="rounded,filled"', 'rounded=1'],
  ['ellipse', 'shape=ellipse'],
  ['point', 'shape=ellipse'],
  ['cylinder', 'shape=cylinder3'],
  ['folder', 'shape=folder'],
  ['box3d', 'shape=cube'],
  ['hexagon', 'shape=hexagon'],
  ['octagon, style="rounded,filled"', 'shape=mxgraph.basic.octagon2'],
  ['octagon', 'shape=mxgraph.basic.octagon2'],
])('the Graphviz shape %s is the same in placed DOT, and has %s in draw.io', async (shape, style) => {
  const picture = (await drawDot(`digraph { a [style=filled, fillcolor=yellow, shape=${shape}] }`)).value;
  const item = { key: 'box a', elementId: 'a', kind: 'box', label: '', ...picture.nodes.get('a') };
  const view = { x: 0, y: 0, width: picture.width, height: picture.height };
  const drawing = publishDrawing(
    { view, paper: '#ffffff', ink: '#000000', font: HELVETICA, items: [item] },
    { types: {} },
  );

  // Graphviz's own ids distinguish the nodes of its SVG.
  const { nodes, edges } = (await drawDot(writePlacedDot(drawing).replace('id="box-a", ', ''))).value;
  const lookOf = ({ shapes }) => shapes.flatMap(({ tag, fill }) => (tag === 'text' ? [] : [[tag, fill]]));
  expect([lookOf(nodes.get('box-a')), edges.size]).toEqual([lookOf(item), 0]);
  for (const side of ['x', 'y', 'width', 'height'])
    expect(Math.abs(nodes.get('box-a').frame[side] - item.frame[side]), side).toBeLessThan(1);

  const [cell] = writeDrawio(drawing).match(/<mxCell id="box-a".*/);
  expect(cell).toContain(style);
  expect(Number(/ width="([^"]*)"/.exec(cell)[1])).toBeCloseTo(item.frame.width, 1);
});

describe.each(['docs', 'workbench'])('in the %s style', (style) => {
  test('a draw.io file has the notes', async () => {
    expect(await renderDesign({ ...NAS, note: 'For review' }, { style, format: 'drawio' })).toContain('For review');
  });

  test.each(['nas', 'web-application'])('the placed DOT of %s opens as boxes, frames and arrows', async (id) => {
    const original = patchView(templateNamed(id), { titles: 'names' });
    const { items } = await drawingOf(original, [], style);
    const { design, problems } = await importedDot(await renderDesign(original, { style, placed: true }));
    const all = (...types) => Object.values(design.elements).filter(({ type }) => types.includes(type));
    expect(problems.filter((problem) => /not imported|not kept/i.test(problem))).toEqual([]);
    expect(all('arrow')).toHaveLength(items.filter(({ connector }) => connector).length);
    expect(all('box', 'frame')).toHaveLength(items.filter(({ key }) => /^(box|group) /.test(key)).length);
    const server = all('frame').find(({ name }) => /^(kolab1|Kolab Server 1|db1)\b/.test(name));
    expect(all('box').filter(({ frameId }) => frameId === server.id)).not.toEqual([]);
  });
});

describe('a figure that is too large for the Graphviz style', () => {
  /** Boxes in one rank, each with an arrow to each box of another rank. */
  function withSketch(design, uppers, lowers) {
    const boxes = (name, length) =>
      Array.from({ length }, (_, at) => ({ id: `${name}-${at}`, type: 'box', name: `${name} ${at}`, icon: 'none' }));
    const [from, to] = [boxes('upper', uppers), boxes('lower', lowers)];
    const arrows = from.flatMap(({ id: fromId }) =>
      to.map(({ id: toId }) => ({ id: `${fromId}-${toId}`, type: 'arrow', name: '', fromId, toId })),
    );
    const all = [...from, ...to, ...arrows.map((one) => ({ ...one, direction: 'forward', line: 'solid' }))];
    return putElements(
      design,
      all.map((one, at) => ({ ...one, order: 100 + at })),
    );
  }

  async function warningsOf(design) {
    const warnings = [];
    await writeDocument(design, { format: 'md', sections: ['design'], onWarning: (text) => warnings.push(text) });
    return warnings;
  }

  test('to be read in print is in Workbench in the document, with a warning', async () => {
    expect(await warningsOf(NAS)).toEqual([]);
    expect(await warningsOf(withSketch(NAS, 1, 60))).toEqual([expect.stringContaining('is in the Workbench style')]);
  });

  test('to be laid out is in Workbench in the document and in the bundle', async () => {
    const sketched = withSketch(NAS, 1, 1);
    const arrow = sketched.elements['upper-0-lower-0'];
    const design = putElements(
      sketched,
      Array.from({ length: MAX_RANKED_EDGES }, (_, at) => ({ ...arrow, id: `parallel-${at}` })),
    );
    await expect(renderDesign(design, {})).rejects.toThrow('too large for Graphviz');
    expect(await warningsOf(design)).toEqual([expect.stringContaining('is in the Workbench style')]);
    const image = (await bundleDesign(design)).find(({ path }) => path.endsWith('.svg'));
    expect(image.content).toBe(await renderDesign(design, { style: 'workbench' }));
  });
});

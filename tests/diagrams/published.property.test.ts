// What is made to be published holds only what it shows.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bundleDesign } from '../../src/api/bundleDesign.ts';
import { load, renderDiff } from '../../src/api/index.ts';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { removeElements } from '../../src/core/edits/edit.ts';
import { setAppearance } from '../../src/core/edits/setAppearance.ts';
import { calloutIdOf } from '../../src/core/model/appearance.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { figureOf } from '../../src/figures/figure.ts';
import { altTextOf } from '../../src/figures/printPages.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { textsOf } from '../injection/textFields.ts';
import { EVERYTHING_DRAWN } from '../support/everythingDrawn.ts';
import { addsFeature, sample, sampleRuns } from '../support/full.ts';
import { markedDesign, markersIn } from '../support/markedDesign.ts';
import { variants } from '../variants/index.ts';
import { templateNamed } from './drawingOf.ts';

const markedFields = ({ design, owners }) =>
  [...markersIn(JSON.stringify(design))].map((marker) => owners.get(marker).field);
const MARKED = sample(
  [
    ...EVERYTHING_DRAWN.map((design, at) => ({ id: `drawn-${at}`, ...markedDesign(design) })),
    ...variants.map(({ id, design }) => ({ id, ...markedDesign(design()) })),
  ],
  addsFeature(({ design }) =>
    Object.values(design.elements).flatMap((one) => Object.keys(one).map((key) => one.type + key)),
  ),
);
const LAYERS = engine.kinds.flatMap(({ layers }) => layers.map(({ id }) => id));

const drawnIn = (svg) => [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, text]) => text).join(' ');

/** Each text file of a design, with the text that its reader sees. */
async function filesOf(design, style) {
  const render = (options) => renderDesign(design, { style, ...options });
  const graphviz = await loadGraphviz();
  const [svg, dot] = [await render({}), await render({ format: 'dot' })];
  return {
    SVG: [svg, drawnIn(svg)],
    DOT: [dot, drawnIn(graphviz.dot(dot))],
    'placed DOT': [await render({ placed: true }), drawnIn(svg)],
    'draw.io': [await render({ format: 'drawio' }), drawnIn(svg)],
    'alternative text': [altTextOf(figureOf(engine, design, design.view, { style })), drawnIn(svg)],
  };
}

/** The fields whose markers a file has, although they are not drawn or their element is hidden. */
function leaksIn([file, drawn], owners, hidden = new Set()) {
  const seen = markersIn(drawn);
  return [...markersIn(file)].flatMap((marker) => {
    const { field, id } = owners.get(marker);
    return hidden.has(id) ? `${field} of a hidden element` : seen.has(marker) ? [] : `${field} is not drawn`;
  });
}

/** A view with random hidden elements and layers, labels, callouts and failures. */
function randomView({ design, newMarker }, generate) {
  const some = (items, percent) =>
    generate(fc.subarray, items, { maxLength: Math.ceil((items.length * percent) / 100) });
  const ids = Object.keys(design.elements);
  const { arrows, cards } = engine.draw(engine.analyze(design));
  const lineIds = [...arrows, ...cards.links].map(({ id }) => id);
  const hidden = new Set(some(ids, 30));
  const styled = [
    ...[...some(ids, 20), ...some(lineIds, 50)].map((id) => [id, { label: newMarker('label', id) }]),
    ...some(ids, 5).map((id) => [calloutIdOf(id), { callout: true }]),
    ...some(ids, 5).map((id) => [calloutIdOf(id), { text: newMarker('callout', id) }]),
    ...[...hidden].map((id) => [id, { hidden: true }]),
  ].reduce((before, [key, patch]) => setAppearance(before, [key], patch), design);
  const typeOf = (id) => design.elements[id].type;
  const servers = ids.filter((id) => typeOf(id) === 'server');
  const [elementId, fromId] = some(servers, 60);
  const scenario = [
    ...some(
      ids.filter((id) => engine.catalog.get(typeOf(id)).canFail),
      5,
    ).map((id) => ({ type: 'fail', elementId: id })),
    ...(fromId ? [{ type: 'isolate', elementId, fromId }] : []),
  ];
  const view = {
    ...styled.view,
    hiddenLayers: some(LAYERS, 30),
    scenario,
    titles: generate(fc.constantFrom, 'names', 'roles'),
  };
  const selection = generate(fc.nat, 4) === 4 ? { selection: some(ids, 20) } : {};
  // What can fail over is also drawn on its other servers.
  const parts = Object.values(design.elements).filter(
    ({ type, serverId }) => hidden.has(serverId) && !['service', 'mount', 'floating-address'].includes(type),
  );
  return {
    design: { ...styled, view: { ...view, ...selection } },
    hidden: new Set([...hidden, ...parts.map(({ id }) => id)]),
  };
}

test('the designs have a marker in every text field of every element type', () => {
  const marked = new Set(MARKED.flatMap(markedFields));
  const fields = [...engine.catalog.values()].flatMap(({ type, fields: own }) => [
    ...['id', 'name', 'note'].map((name) => `${type}.${name}`),
    ...Object.entries(own).flatMap(([name, schema]) => textsOf(`${type}.${name}`, schema)),
  ]);
  // A color holds only six hexadecimal digits.
  expect(fields.filter((field) => !marked.has(field) && !field.endsWith('.color'))).toEqual([]);
});

test.each(MARKED)('each marker in a figure of $id is drawn, and none belongs to a hidden element', async (marked) => {
  await fc.assert(
    fc.property(fc.noBias(fc.gen()), async (generate) => {
      const { design, hidden } = randomView(marked, generate);
      for (const style of ['docs', 'workbench']) {
        for (const [format, file] of Object.entries(await filesOf(design, style)))
          expect(leaksIn(file, marked.owners, hidden), `${format} in the ${style} style`).toEqual([]);
      }
    }),
    { numRuns: sampleRuns(8), endOnFailure: true },
  );
});

test.each(MARKED.slice(0, 3))('a PNG of $id holds only pixels and their size', async ({ design }) => {
  const png = Buffer.from(await renderDesign(design, { format: 'png', scale: 1 }));
  const chunks = new Set();
  for (let at = 8; at < png.length; at += png.readUInt32BE(at) + 12) chunks.add(png.toString('latin1', at + 4, at + 8));
  expect(chunks).toEqual(new Set(['IHDR', 'pHYs', 'IDAT', 'IEND']));
});

test.each(MARKED.slice(0, 3))('each marker in the figure of a change of $id is drawn', async ({ design, owners }) => {
  const server = Object.values(design.elements).find(({ type }) => type === 'server');
  const smaller = removeElements(engine.catalog, design, [server.id]);
  for (const pair of [
    [design, smaller],
    [smaller, design],
  ]) {
    const svg = await renderDiff(...pair.map((one) => load(printDesign(one))));
    expect(leaksIn([svg, drawnIn(svg)], owners)).toEqual([]);
  }
});

test('the image and the DOT of a bundle are the published figures of the first view', async () => {
  const design = setAppearance(templateNamed('drbd-tie-breaker'), ['server-charlie'], { hidden: true });
  const files = (await bundleDesign(design)).filter(({ path }) => path.startsWith('diagram/'));
  expect(files.map(({ content }) => content)).toEqual([
    await renderDesign(design, { style: 'docs', format: 'dot' }),
    await renderDesign(design, { style: 'docs' }),
  ]);
});

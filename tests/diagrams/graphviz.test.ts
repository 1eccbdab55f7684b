import { readFileSync } from 'node:fs';
import { Graphviz } from '@hpcc-js/wasm/graphviz';
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { expect, test } from 'vitest';
import { renderDesign } from '#api/renderDesign.ts';
import { viewsOf } from '#core/model/views.ts';
import { diagramDot } from '#diagram/dot/diagramDot.ts';
import { docsSubjects } from '#diagram/drawing/docsSubjects.ts';
import { grow } from '#diagram/layout/rects.ts';
import { findParts } from '#diagram/tiles/findParts.ts';
import { graphvizTiles } from '#diagram/tiles/graphvizTiles.ts';
import { engine } from '#engine/engine.ts';
import { figureOf } from '#figures/figure.ts';
import { dotLines, printDot } from '#formats/dot/printDot.ts';
import { drawDot, MAX_RANKED_EDGES } from '#platform/layout/graphviz.ts';
import { productionExamples } from '#templates/production/index.ts';
import { HOSTILE } from '../injection/hostileTexts.ts';
import { describeShared } from '../support/describeShared.ts';
import { everyNth, sample } from '../support/full.ts';
import { KOLAB_ORIGINALS } from '../support/kolabGraphs.ts';
import { sharedPath } from '../support/shared.ts';
import { templateNamed } from './drawingOf.ts';
import { DRAWN } from './drawnDesigns.ts';
import { importedDot } from './importedDot.ts';

const TEMPLATES = [...engine.templates, ...productionExamples].map(({ id }) => id);

function descendants(element) {
  return element.children.filter((one) => one instanceof XmlElement).flatMap((one) => [one, ...descendants(one)]);
}

/** The shapes of an SVG, moved by its translation. */
function shapesIn(svg) {
  const shift = /translate\((\S+) (\S+)\)/.exec(svg)?.slice(1).map(Number) ?? [0, 0];
  return descendants(parseXml(svg).root).flatMap(({ name, attributes: own, text }) => {
    const numbers = {
      // A leading blank moves the visible text.
      text: [
        Number(own.x) +
          0.278 * own['font-size'] * /^\s*/.exec(text)[0].length * (own['text-anchor'] === 'middle' ? 0.5 : 1),
        own.y,
      ],
      ellipse: [own.cx, own.cy],
      path: own.d?.match(/-?[\d.]+/g),
      polygon: own.points?.split(/[ ,]/),
      polyline: own.points?.split(/[ ,]/),
    }[name];
    if (!numbers || (own.stroke === 'none' && own.points?.startsWith('-4,4 '))) return [];
    const look =
      name === 'text' ? text.replaceAll('\u00a0', ' ').trim() : (own['stroke-dasharray'] ?? '').replace(',', ' ');
    return [
      {
        kind: `${name.replace('polyline', 'path')} ${look}`,
        at: numbers.map((value, at) => Number(value) + shift[at % 2]),
      },
    ];
  });
}

/** Compares an image with Graphviz's own SVG of the exported DOT. */
async function expectAsGraphviz(design, options = {}) {
  const dot = await renderDesign(design, { ...options, style: 'docs', format: 'dot' });
  const theirs = (await Graphviz.load()).layout(dot, 'svg', 'dot');
  const expected = shapesIn(theirs);
  const actual = shapesIn(await renderDesign(design, { ...options, style: 'docs' }));
  const isNear = (a) => (b) => a.kind === b.kind && a.at.every((value, at) => Math.abs(value - b.at[at]) < 0.02);
  expect(expected.filter((shape) => !actual.some(isNear(shape)))).toEqual([]);
  expect(actual).toHaveLength(expected.length);
}

async function drawnDot(design, view = design.view) {
  const { diagram } = figureOf(engine, design, view, { hasBadges: false });
  const graph = diagramDot(diagram);
  const picture = (await drawDot(printDot(graph))).value;
  return { diagram, index: engine.analyze(design).index, layout: { graph, picture } };
}

const itemsOf = (drawing) => drawing.tiles.flatMap((tile) => tile.items()).filter((item) => !item.isCaption);

test.each(TEMPLATES)('the Graphviz picture of %s has exactly the shapes that Graphviz draws', async (id) => {
  const design = templateNamed(id);
  for (const view of sample(viewsOf(design), everyNth(9))) await expectAsGraphviz(design, { view: view.name });
});

test.each([
  ...TEMPLATES.map((id) => [id, () => templateNamed(id)]),
  ...Object.entries(DRAWN).map(([id, one]) => [id, () => one]),
])('the Graphviz picture of %s has an item for each part, inside the item around it', async (_id, designOf) => {
  const design = designOf();
  for (const view of sample(viewsOf(design), everyNth(9))) {
    const drawn = await drawnDot(design, view);
    const items = itemsOf(graphvizTiles(drawn, []));
    const { frames, boxes, lines } = docsSubjects(drawn.diagram);
    const keys = new Set(items.map(({ key }) => key));
    expect(keys.size).toBe(items.length);
    const wanted = [...frames, ...boxes, ...lines].filter(([, { isCaption }]) => !isCaption);
    expect(wanted.map(([, { key }]) => key).filter((key) => !keys.has(key))).toEqual([]);
    const isInside = (inner, outer) =>
      ['x', 'y'].every((axis, at) => {
        const size = ['width', 'height'][at];
        return inner[axis] >= outer[axis] - 1 && inner[axis] + inner[size] <= outer[axis] + outer[size] + 1;
      });
    const outside = items.filter(({ frame, parentKey }) => {
      const parent = items.find(({ key }) => key === parentKey);
      return parent && !isInside(frame, parent.frame);
    });
    expect(outside.map(({ key }) => key)).toEqual([]);
    const isAt = ([x, y], key) =>
      isInside({ x, y, width: 0, height: 0 }, grow(items.find((item) => item.key === key).frame, 16, 16));
    const strays = items.filter(
      ({ connector: line }) => line && !isAt(line.points[0], line.fromKey) && !isAt(line.points.at(-1), line.toKey),
    );
    expect(
      strays.map(({ key }) => key),
      'each line is the edge between its own ends',
    ).toEqual([]);
  }
});

test.each([
  ...Object.entries(HOSTILE).filter(([name]) => name !== 'long'),
  ['entities', '&amp; &foo; &#1; &#10; \\N é 日本 "'],
])('Graphviz shows a name and a note with %s as text', async (_name, text) => {
  const design = DRAWN.pair;
  const elements = Object.entries(design.elements).map(([id, one]) => [id, { ...one, name: text }]);
  await expectAsGraphviz({ ...design, note: text, elements: Object.fromEntries(elements) });
});

test('Graphviz shows an empty cluster, so that a server can be dropped into it', async () => {
  const empty = engine.newDesign('Empty');
  const design = engine
    .dropVerdict(empty, { new: 'cluster' }, undefined)
    .edit(empty, (type) => `${type}-${Math.random()}`.replace('.', ''));
  const cluster = itemsOf(graphvizTiles(await drawnDot(design), [])).find(({ label }) => label.startsWith('Cluster 1'));
  expect(cluster.frame.width).toBeGreaterThan(40);
  expect(cluster.shapes).toContainEqual(expect.objectContaining({ tag: 'text' }));
});

test('the Graphviz picture locates a resource at its line, names findings, and marks the DOT lines of a disk', async () => {
  const design = DRAWN.pair;
  const idOf = (test) => Object.values(design.elements).find(test).id;
  const [resourceId, diskId] = [
    idOf(({ type }) => type.endsWith('resource')),
    idOf(({ name }) => name === 'Data Disk'),
  ];
  const drawn = await drawnDot(design);
  const drawing = graphvizTiles(drawn, [{ elementId: diskId, severity: 'error' }]);
  const [{ connector }, disk] = [drawing.locate(resourceId).item, drawing.locate(diskId).item];
  expect(disk.label).toContain('error');
  expect(connector.fromKey).toBe(disk.key);
  expect(Math.abs(connector.points[0][0] - disk.frame.x - disk.frame.width / 2)).toBeLessThan(disk.frame.width);
  const parts = findParts(drawn, [diskId]);
  const marked = dotLines(drawn.layout.graph).filter(({ partId }) => parts.has(partId));
  expect(marked.map(({ text }) => text)).toEqual([expect.stringContaining('Data Disk')]);
});

test('a graph with too many edges is refused, and Graphviz works after a graph that it rejects', async () => {
  expect((await drawDot(`digraph {${'a -> b;'.repeat(MAX_RANKED_EDGES + 1)}}`)).error).toContain('the limit is 2000');
  expect((await drawDot('digraph {')).ok).toBe(false);
  expect((await drawDot('digraph { a -> b }')).value.nodes.size).toBe(2);
});

describeShared('the Kolab graphs', KOLAB_ORIGINALS, () => {
  test.each(KOLAB_ORIGINALS)('%s opens with all its edges', async (path) => {
    const dot = readFileSync(sharedPath(path), 'utf8');
    const visible = dot.split('\n').filter((line) => line.includes('->') && !line.includes('invis'));
    const items = itemsOf(graphvizTiles(await drawnDot((await importedDot(dot)).design), []));
    expect(items.filter(({ connector }) => connector?.points.length > 1)).toHaveLength(visible.length);
  });
});

test('a failure figure names the failed server, and has the colors of its legend', async () => {
  const options = { style: 'docs', fail: ['alice'], embed: false };
  const design = { ...templateNamed('drbd-single-primary'), look: 'kolab' };
  const [plain, explained] = [
    await renderDesign(design, options),
    await renderDesign(design, { ...options, legend: true }),
  ];
  expect([...plain.matchAll(/>((?:alice|Master|Slave).*?)<\/text>/g)].map(([, title]) => title)).toEqual([
    'alice · failed',
    'Master',
  ]);
  const fillsIn = (svg) =>
    new Set(
      svg
        .replaceAll('lightgrey', '#d3d3d3')
        .replace(/black|#17202b/g, '#000000')
        .match(/ fill="[^"]*"/g),
    );
  expect(fillsIn(explained)).toEqual(fillsIn(plain));
  expect(plain).not.toMatch(/<ellipse[^>]*fill="red"/);
});

test('markup and links that Graphviz passes on do not reach the shapes', async () => {
  const font = 'x\\" data-marker=\\"1';
  const { nodes } = (await drawDot(`digraph { a [fontname="${font}"]; b [URL="marker.html"] }`)).value;
  expect(nodes.get('a').shapes.map(({ tag }) => tag)).toEqual(['ellipse', 'text']);
  expect(JSON.stringify([...nodes])).not.toContain('marker');
});

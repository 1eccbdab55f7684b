import { renamesBetween, withRenames } from '#diagram/tiles/withRenames.ts';
import { expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { layOutGraph, needsWorker } from '#diagram/layout/layOutGraph.ts';
import { axisOf, grow, segmentHits, segmentsOf } from '#diagram/layout/rects.ts';
import { tilesOf } from '#diagram/tiles/tilesOf.ts';
import { engine } from '#engine/engine.ts';
import { MAX_RANKED_EDGES, rankGraph } from '#platform/layout/graphviz.ts';
import { productionExamples } from '#templates/production/index.ts';
import { pageOf, rankingsFor } from './tiledDrawingOf.ts';

/** Layouts are cached by their ids, so each test has a prefix of its own. */
function sketch(prefix, count) {
  const elements = Array.from({ length: count }, (_, at) => {
    const box = { id: `${prefix}-${at}`, type: 'box', name: `System ${at}`, order: at, icon: 'none' };
    const arrows = (at === 0 ? [] : [Math.floor((at - 1) / 3), Math.max(0, at - 5)]).map((from, nth) => ({
      id: `arrow-${at}-${nth}`,
      type: 'arrow',
      name: '',
      order: at,
      fromId: `${prefix}-${from}`,
      toId: box.id,
      direction: 'forward',
      line: 'solid',
    }));
    return [box, ...arrows];
  });
  return engine.openDraft({ title: 'Sketch', elements: elements.flat() });
}

async function ranked(design) {
  const diagram = engine.drawSections(engine.analyze(design));
  const tiles = tilesOf(diagram);
  return { diagram, tiles, rankings: await rankingsFor(tiles) };
}

test('a sketch is laid out on the page, but in the worker while a text is typed', async () => {
  const { tiles, rankings } = await ranked(sketch('small', 9));
  const [{ graph }] = tiles;
  expect([needsWorker(graph), needsWorker(graph, 'whileTyping')]).toEqual([false, true]);
  layOutGraph(structuredClone(graph), rankings);
  expect(needsWorker(graph, 'whileTyping')).toBe(false);
});

test.each(['groupware', 'web-application'])('%s needs no worker for its layout, even while typing', (id) => {
  const design = engine.startFrom(productionExamples.find((example) => example.id === id));
  const tiles = tilesOf(engine.drawSections(engine.analyze(design)));
  // The unique setting keeps the graph out of the cache.
  const graphs = tiles.map(({ graph }) => ({ ...graph, maxWidth: 1_234 }));
  expect(graphs.map((graph) => needsWorker(graph, 'whileTyping'))).toEqual([false]);
});

test('the long lines of a large sketch run beside it, through no box', async () => {
  const {
    tiles: [{ graph }],
    rankings,
  } = await ranked(sketch('large', 80));
  expect(needsWorker(graph)).toBe(true);
  const { rects, routes } = layOutGraph(graph, rankings);
  const boxes = [...rects.values()].map((rect) => grow(rect, -1));
  const left = Math.min(...boxes.map(({ x }) => x));
  const segments = [...routes.values()].flatMap(({ points }) => segmentsOf(points));
  expect(segments.filter(([a, b]) => a[0] < left - 30 && Math.abs(a[1] - b[1]) > 400).length).toBeGreaterThan(10);
  expect(segments.filter((one) => axisOf(one) === undefined || boxes.some((box) => segmentHits(one, box)))).toEqual([]);
});

test('a frame with too many connections is refused before Graphviz runs', async () => {
  const edges = Array.from({ length: MAX_RANKED_EDGES + 1 }, (_, at) => `${at}->${at + 1}`);
  expect((await rankGraph(`digraph{${edges.join(';')}}`)).error).toMatch(
    /2001 connections.*Group the boxes into frames/,
  );
});

test.each(['workbench', 'docs'])(
  'a typed name is repainted in the %s style, and no other item changes',
  async (style) => {
    const design = sketch('typed', 3);
    const drawing = await pageOf(design, style);
    const typed = withRenames(drawing, renamesBetween(design, patchElement(design, 'typed-1', { name: 'Mail' })));
    const changed = typed.tiles[0].items().filter((item) => !drawing.tiles[0].items().includes(item));
    expect(changed.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []))).toEqual(['Mail']);
    expect(changed).toContain(typed.locate('typed-1').item);
    expect(renamesBetween(design, patchElement(design, 'typed-1', { icon: 'cloud' }))).toBeUndefined();
    expect(renamesBetween(design, engine.remove(design, ['typed-1']))).toBeUndefined();
  },
);

import { renamesBetween, withRenames } from '#diagram/tiles/withRenames.ts';
import { expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { cacheEntryOf, layOutGraph } from '#diagram/layout/layOutGraph.ts';
import { axisOf, boundsAround, gapBetween, grow, segmentHits, segmentsOf } from '#diagram/layout/rects.ts';
import { drawTiles } from '#diagram/tiles/drawTiles.ts';
import { needsWorker, planLayouts } from '#diagram/tiles/planLayouts.ts';
import { tilesOf } from '#diagram/tiles/tilesOf.ts';
import { engine } from '#engine/engine.ts';
import { MAX_RANKED_EDGES, rankGraph } from '#platform/layout/graphviz.ts';
import { rankingsFor } from './tiledDrawingOf.ts';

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

async function ranked(design, style = 'workbench') {
  const diagram = engine.drawSections(engine.analyze(design));
  const tiles = tilesOf(diagram, style);
  return { diagram, tiles, rankings: await rankingsFor(tiles) };
}

test.each(['workbench', 'docs'])(
  'a draft in the %s style has the new sizes, and gives way to the exact layout',
  async (style) => {
    const layoutOf = (tiles) => drawTiles(tiles, [], { style, theme: 'light' }).layout();
    const design = sketch(style, 9);
    const before = await ranked(design, style);
    const old = layoutOf(before);
    const id = `${style}-2`;
    const after = await ranked(
      patchElement(design, id, { name: 'A system with a much longer name than before' }),
      style,
    );
    const {
      pending: [graph],
      drafts,
    } = planLayouts(after.tiles, before);
    const draft = layoutOf({ ...after, drafts });
    expect(draft.rects.get(id).width).toBeGreaterThan(old.rects.get(id).width);
    for (const edge of graph.edges)
      expect(
        gapBetween(boundsAround(draft.routes.get(edge.id).points.slice(0, 1)), draft.rects.get(edge.ends[0])),
      ).toBeLessThan(1);
    expect(cacheEntryOf(graph).layout).toBeUndefined();

    expect(layoutOf(after)).toBe(layOutGraph(structuredClone(graph), after.rankings));
    expect(planLayouts(after.tiles, before).pending).toEqual([]);
    const smaller = await ranked(engine.remove(design, [`${style}-8`]), style);
    expect(planLayouts(smaller.tiles, before).drafts.size).toBe(0);
  },
);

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
    const drawing = drawTiles(await ranked(design, style), [], { style, theme: 'light' });
    const typed = withRenames(drawing, renamesBetween(design, patchElement(design, 'typed-1', { name: 'Mail' })));
    const changed = typed.tiles[0].items().filter((item) => !drawing.tiles[0].items().includes(item));
    expect(changed.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []))).toEqual(['Mail']);
    expect(changed).toContain(typed.locate('typed-1').item);
    expect(renamesBetween(design, patchElement(design, 'typed-1', { icon: 'cloud' }))).toBeUndefined();
    expect(renamesBetween(design, engine.remove(design, ['typed-1']))).toBeUndefined();
  },
);

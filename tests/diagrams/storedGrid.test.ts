import { expect, test } from 'vitest';
import { restoreCut } from '../../src/clipboard/restoreCut.ts';
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { idsIn } from '../../src/core/model/grid.ts';
import { gridToStore, siblingsOf } from '../../src/diagram/placement/siblings.ts';
import { moveToSlot, slotsToward } from '../../src/diagram/placement/slots.ts';
import { engine } from '../../src/engine/engine.ts';
import { templateNamed } from './drawingOf.ts';
import { tiledDrawingOf } from './tiledDrawingOf.ts';

const row = (...items) => ({ direction: 'row', items });
const column = (...items) => ({ direction: 'column', items });
const layoutOf = async (design) => (await tiledDrawingOf(engine.drawSections(engine.analyze(design)))).layout();
const gridAround = async (design, id) => siblingsOf(await layoutOf(design), id).grid;

const CHAIN = putElements(
  engine.newDesign(''),
  ['a', 'b', 'c'].map((id, order, ids) => ({
    id,
    type: 'box',
    name: id,
    icon: 'none',
    order,
    callsIds: ids.slice(order + 1, order + 2),
  })),
);
const PLACED = patchView(CHAIN, { grid: row('c', column('b', 'a')) });

test('the keyboard moves a box by one place at a time', async () => {
  let design = CHAIN;
  for (const [side, expected] of [
    ['above', column('a', row('b', 'c'))],
    ['left', column('a', row('c', 'b'))],
    ['above', column('a', 'c', 'b')],
    ['right', row(column('a', 'b'), 'c')],
    ['below', column('a', 'b', 'c')],
  ]) {
    const siblings = siblingsOf(await layoutOf(design), 'c');
    const moved = slotsToward(siblings, 'c', side)
      .map((slot) => moveToSlot(siblings, ['c'], slot))
      .find(Boolean);
    design = patchView(design, { grid: gridToStore(moved, design.view.grid) });
    expect(await gridAround(design, 'c')).toEqual(expected);
  }
});

test('a new frame takes the place of its content, which keeps its order', async () => {
  const framed = ['a', 'b'].reduce(
    (design, id) => patchElement(design, id, { frameId: 'f' }),
    putElements(PLACED, [{ id: 'f', type: 'frame', name: 'f', order: 9 }]),
  );
  expect(await gridAround(framed, 'f')).toEqual(row('c', 'f'));
  expect(await gridAround(framed, 'a')).toEqual(column('b', 'a'));
});

test('the servers of a hidden cluster take its place', async () => {
  const nas = templateNamed('nas');
  const design = patchView(nas, {
    grid: column('filer-nas1', 'cluster-kolab'),
    hiddenLayers: [...nas.view.hiddenLayers, 'clusters'],
  });
  expect(await gridAround(design, 'filer-nas1')).toEqual(column('filer-nas1', row('server-kolab1', 'server-kolab2')));
});

test('a cut box loses its place, and gets it back when it is pasted', () => {
  const after = engine.remove(PLACED, ['b']);
  expect(idsIn(after.view.grid)).toEqual(['c', 'a']);
  expect(restoreCut(engine.catalog, after, { before: PLACED, after }).view).toEqual(PLACED.view);
});

test('unknown and repeated ids in a file lose no box', async () => {
  const design = patchView(CHAIN, { grid: row('gone', 'c', column(), row('a', 'c')) });
  expect(idsIn(await gridAround(design, 'a')).sort()).toEqual(['a', 'b', 'c']);
});

test.each([
  ['{"direction":"diagonal","items":[]}', 'row or column'],
  [`${'{"direction":"row","items":['.repeat(5_000)}${']}'.repeat(5_000)}`, 'nested'],
])('bad grid %# is refused with its cause', (grid, cause) => {
  const text = JSON.stringify(patchView(CHAIN, { grid: 'GRID' })).replace('"GRID"', grid);
  expect(JSON.stringify(engine.load(text).error)).toContain(cause);
});

test('the links of a replica set join neighbors in any order of its servers', async () => {
  const design = templateNamed('gluster-arbiters');
  const [a, b, c] = engine
    .draw(engine.analyze(design), [])
    .cards.frames.find(({ memberIds }) => memberIds.length === 3).memberIds;
  const { routes } = await layoutOf(patchView(design, { grid: row(c, a, b) }));
  expect([...routes.values()].filter(({ joinsRows }) => joinsRows)).toHaveLength(4);
});

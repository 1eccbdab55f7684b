import { expect, test } from 'vitest';
import { designOfPairs } from '../../../bench/designs.ts';
import { patchView } from '../../core/edits/patchView.ts';
import type { Design } from '../../core/model/design.ts';
import { engine } from '../../engine/engine.ts';
import { productionExamples } from '../../templates/production/index.ts';
import { layoutBlocks, type BlockLayout } from './layoutBlocks.ts';
import { layoutCanvas } from './layoutCanvas.ts';
import { visibleBlocks } from './visibleBlocks.ts';

const blocksOf = (design: Design): BlockLayout => layoutBlocks(engine.canvas(design));
const idsOf = ({ blocks }: Pick<BlockLayout, 'blocks'>): string[] => blocks.map(({ frame }) => frame.id);
const NOWHERE = { left: -9_000, top: -9_000, width: 1, height: 1 };

test('a rename replaces the block of its cluster and keeps those of the others', () => {
  const design = designOfPairs(20);
  const before = new Set(blocksOf(design).blocks);
  const after = blocksOf(engine.rename('server-alice3', 'carol')(design, String));
  const fresh = after.blocks.filter((block) => !before.has(block) && block.frame.form === 'container');
  expect(fresh).toEqual([after.blockOf('server-alice3')]);
});

test('a member layout applies to a group that was arranged before', () => {
  const design = designOfPairs(2);
  const { frame } = blocksOf(design).blockOf('server-alice0')!;
  const stacked = blocksOf(patchView(design, { memberLayouts: { [frame.id]: 'column' } })).blockOf(frame.id)!;
  expect(stacked.frame.height).toBeGreaterThan(frame.height);
});

test.each(productionExamples)('after each deletion in $id, the cached layout equals a new one', (template) => {
  const design = engine.startFrom(template);
  for (const id of Object.keys(design.elements).filter((_, at) => at % 11 === 0)) {
    blocksOf(design);
    const edited = engine.remove(design, [id]);
    const cached = layoutCanvas(engine.canvas(edited));
    expect(cached).toEqual(layoutCanvas(engine.canvas(JSON.parse(JSON.stringify(edited)) as Design)));
  }
});

test('only blocks in the area and pinned blocks are visible', () => {
  const layout = blocksOf(designOfPairs(20));
  const [inView, pinned] = ['server-alice2', 'disk-bob7-vdb'].map((id) => layout.blockOf(id)!.frame);
  expect(idsOf(visibleBlocks(layout, inView!, ['disk-bob7-vdb']))).toEqual([inView!.id, pinned!.id]);
  expect(idsOf(visibleBlocks(layout, NOWHERE, []))).toEqual([]);
});

test('a line that crosses the area includes both of its ends', () => {
  const layout = blocksOf(engine.fromTemplate('nas')!);
  const link = layout.links[0]!;
  const [from, to] = [link.fromId, link.toId].map((id) => layout.blockOf(id)!.frame);
  const between = { left: to!.left - 2, top: to!.top, width: 1, height: 1 };
  const visible = visibleBlocks(layout, between, []);
  expect(idsOf(visible)).toEqual(expect.arrayContaining([from!.id, to!.id]));
  expect(visible.links).toContain(link);
});

test('a pinned block includes the sites around it, before itself', () => {
  const layouts = productionExamples.map((template) => blocksOf(engine.startFrom(template)));
  const nested = layouts.flatMap((layout) =>
    layout.blocks.flatMap(({ frame }) => (frame.parentId === undefined ? [] : [{ layout, frame }])),
  );
  expect(nested.length).toBeGreaterThan(0);
  for (const { layout, frame } of nested) {
    expect(idsOf(visibleBlocks(layout, NOWHERE, [frame.id])).slice(-2)).toEqual([frame.parentId, frame.id]);
  }
});

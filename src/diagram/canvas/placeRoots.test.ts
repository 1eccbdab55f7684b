import fc from 'fast-check';
import { expect, test } from 'vitest';
import { startHand } from '../../../tests/support/editor.ts';
import { patchView } from '../../core/edits/patchView.ts';
import type { Design } from '../../core/model/design.ts';
import { engine } from '../../engine/engine.ts';
import { productionExamples } from '../../templates/production/index.ts';
import { layoutCanvas, type PlacedBox } from './layoutCanvas.ts';
import { moveRoots, toPositions } from './moveRoots.ts';

const designs = [...engine.templates, ...productionExamples].map((template) => engine.startFrom(template));

function rootsOf(design: Design): PlacedBox[] {
  return layoutCanvas(engine.canvas(design)).boxes.filter(({ parentId }) => parentId === undefined);
}

function pinned(design: Design): Design {
  return patchView(design, { positions: toPositions(moveRoots(rootsOf(design), new Map())) });
}

function overlapsIn(design: Design): string[] {
  return rootsOf(design).flatMap((a, at, all) =>
    all
      .slice(at + 1)
      .filter(
        (b) =>
          a.left < b.left + b.width &&
          b.left < a.left + a.width &&
          a.top < b.top + b.height &&
          b.top < a.top + a.height,
      )
      .map((b) => `${a.id} and ${b.id}`),
  );
}

test.each(designs)('storing the automatic positions of $title moves nothing', (design) => {
  expect(rootsOf(pinned(design))).toEqual(rootsOf(design));
});

test('top-level boxes never overlap, whichever of them have whatever positions', () => {
  const coordinate = fc.integer({ min: -400, max: 400 });
  const positions = fc.array(fc.option(fc.record({ x: coordinate, y: coordinate })), { minLength: 20, maxLength: 20 });
  fc.assert(
    fc.property(fc.constantFrom(...designs), positions, (design, list) => {
      const entries = rootsOf(design).flatMap(({ id }, at) => (list[at] ? [[id, list[at]] as const] : []));
      const placed = patchView(design, { positions: Object.fromEntries(entries) });
      expect(rootsOf(placed)).toHaveLength(rootsOf(design).length);
      expect(overlapsIn(placed)).toEqual([]);
    }),
  );
});

test('a box that grows pushes the one below it down, and a new box takes free space', () => {
  const start = startHand();
  start.drop('server');
  start.drop('server');
  const hand = startHand(pinned(start.design));
  const [alice, bob] = rootsOf(hand.design);
  hand.drop('site');
  expect(rootsOf(hand.design).slice(0, 2)).toEqual([alice, bob]);
  hand.drop('disk-data', 'alice');
  const pushed = rootsOf(hand.design).find(({ id }) => id === bob?.id);
  expect(pushed?.left).toBe(bob?.left);
  expect(pushed?.top).toBeGreaterThan(bob!.top);
  expect(overlapsIn(hand.design)).toEqual([]);
});

test('positions of unknown and nested elements have no effect', () => {
  const design = engine.fromTemplate('drbd-single-primary')!;
  const positions = { gone: { x: 5, y: 5 }, 'server-bob': { x: 900, y: 900 } };
  expect(layoutCanvas(engine.canvas(patchView(design, { positions })))).toEqual(layoutCanvas(engine.canvas(design)));
});

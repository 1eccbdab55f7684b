import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Layout } from './layout.ts';
import { joinLayouts, packParts } from './packLayouts.ts';

function part(id: string, width: number, height: number): Layout {
  const rect = { x: 0, y: 0, width, height };
  return {
    width,
    height,
    rects: new Map([[id, rect]]),
    routes: new Map([[id, { points: [[1, 1]], label: rect }]]),
    contents: new Map(),
  };
}

const packLayouts = (layouts) => joinLayouts(layouts, packParts(layouts));

const parts = fc
  .array(fc.tuple(fc.integer({ min: 10, max: 900 }), fc.integer({ min: 10, max: 900 })), {
    minLength: 1,
    maxLength: 30,
  })
  .map((sizes) => sizes.map(([width, height], at) => part(`p${at}`, width, height)));

test('parts never overlap, and all their contents are within the bounds', async () => {
  await fc.assert(
    fc.property(parts, (layouts) => {
      const packed = packLayouts(layouts);
      const boxes = [...packed.rects.values()];
      expect(boxes).toHaveLength(layouts.length);
      boxes.forEach((a, at) => {
        expect(a.x + a.width <= packed.width && a.y + a.height <= packed.height).toBe(true);
        expect(packed.routes.get(`p${at}`)).toEqual({ points: [[a.x + 1, a.y + 1]], label: a });
        for (const b of boxes.slice(at + 1)) {
          const apart = a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y;
          expect(apart).toBe(true);
        }
      });
    }),
  );
});

test('one part stays as it is', () => {
  const only = part('a', 10, 20);
  expect(packLayouts([only])).toBe(only);
});

test('no parts give an empty layout', () => {
  expect(packLayouts([])).toMatchObject({ width: 0, height: 0, rects: new Map() });
});

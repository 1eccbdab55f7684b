import { expect, test } from 'vitest';
import { layoutBlocks } from '../../../diagram/canvas/layoutBlocks.ts';
import { layoutCanvas } from '../../../diagram/canvas/layoutCanvas.ts';
import { engine } from '../../../engine/engine.ts';
import { boundsOf, offsetToReveal } from './viewBounds.ts';

const view = { x: 0, y: 0, zoom: 1, width: 500, height: 400 };

test.each([
  ['in sight', { left: 50, top: 50, width: 100, height: 40 }, { x: 0, y: 0 }],
  ['to the left', { left: -100, top: 50, width: 50, height: 40 }, { x: 112, y: 0 }],
  ['below', { left: 50, top: 500, width: 100, height: 40 }, { x: 0, y: -152 }],
  ['larger than the pane', { left: 100, top: 50, width: 900, height: 40 }, { x: -88, y: 0 }],
])('a box %s', (_, box, expected) => {
  expect(offsetToReveal(box, view)).toEqual(expected);
});

test('bounds hold everything; an empty canvas has none', () => {
  const empty = engine.newDesign('x');
  expect(boundsOf(layoutBlocks(engine.canvas(empty)))).toBeUndefined();
  const tree = engine.canvas(engine.fromTemplate('san') ?? empty);
  const bounds = boundsOf(layoutBlocks(tree));
  for (const box of layoutCanvas(tree).boxes) {
    expect(box.left + box.width).toBeLessThanOrEqual((bounds?.left ?? 0) + (bounds?.width ?? 0));
    expect(box.top + box.height).toBeLessThanOrEqual((bounds?.top ?? 0) + (bounds?.height ?? 0));
  }
});

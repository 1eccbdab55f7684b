import { expect, test } from 'vitest';
import type { PlacedBox } from '../../../../diagram/canvas/layoutCanvas.ts';
import { hitBoxes, landingLine, siblingBehind } from './hitBoxes.ts';

const box = (id: string, left: number, top: number, size: number, parentId?: string): PlacedBox => ({
  id,
  parentId,
  form: parentId === undefined ? 'container' : 'leaf',
  x: 0,
  y: 0,
  left,
  top,
  width: size,
  height: size,
});
const boxes = [
  box('cluster', 0, 0, 300),
  box('alice', 10, 10, 100, 'cluster'),
  box('bob', 10, 150, 100, 'cluster'),
  box('vdb', 20, 160, 20, 'bob'),
];

test.each([
  [{ x: 25, y: 165 }, undefined, ['vdb', 'bob', 'cluster']],
  [{ x: 25, y: 165 }, 'bob', ['cluster']],
  [{ x: 290, y: 290 }, undefined, ['cluster']],
  [{ x: 400, y: 0 }, undefined, []],
])('at %j without %s', (point, except, expected) => {
  expect(hitBoxes(boxes, point, except)).toEqual(expected);
});

test.each([
  [{ x: 20, y: 40 }, 'alice'],
  [{ x: 20, y: 20 }, undefined],
  [{ x: 20, y: 120 }, 'bob'],
  [{ x: 20, y: 250 }, undefined],
])('something dropped in the cluster at %j stands before %s', (point, expected) => {
  expect(siblingBehind(boxes, point, { parentId: 'cluster' })).toBe(expected);
});

test('what is dragged up to the header of its own container stands first there', () => {
  expect(siblingBehind(boxes, { x: 20, y: 20 }, { parentId: 'cluster', exceptId: 'bob' })).toBe('alice');
});

test.each([
  [{ x: 50, y: 20 }, 'a'],
  [{ x: 50, y: 120 }, 'b'],
  [{ x: 50, y: 400 }, 'c'],
  [{ x: 250, y: 20 }, 'c'],
  [{ x: 250, y: 400 }, undefined],
])('on the canvas itself, column by column, something dropped at %j stands before %s', (point, expected) => {
  const columns = [box('a', 0, 0, 100), box('b', 0, 120, 100), box('c', 200, 0, 100)];
  expect(siblingBehind(columns, point, { parentId: undefined })).toBe(expected);
});

test.each([
  ['alice', 10, 6],
  [undefined, 10, 254],
])('the line before %s', (beforeId, left, middle) => {
  const line = landingLine(boxes, { parentId: 'cluster' }, beforeId);
  expect(line).toMatchObject({ left, width: 100, top: middle - 2 });
});

test('the line at the end of a column is below it, not at the head of the next', () => {
  const columns = [box('a', 0, 0, 100), box('b', 0, 120, 100), box('c', 200, 0, 100)];
  expect(landingLine(columns, { parentId: undefined, exceptId: 'a' }, 'c')).toMatchObject({ left: 0, top: 222 });
});

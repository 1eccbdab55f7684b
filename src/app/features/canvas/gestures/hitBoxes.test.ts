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

const member = (id: string, left: number): PlacedBox => ({ ...box(id, left, 40, 100, 'pool'), form: 'container' });
const row = [
  box('pool', 0, 0, 400),
  member('a', 10),
  member('b', 130),
  member('c', 250),
  box('volume', 10, 160, 40, 'pool'),
];

test.each([
  [{ x: 20, y: 130 }, 'a'],
  [{ x: 100, y: 20 }, 'b'],
  [{ x: 200, y: 50 }, undefined],
])('a member that is dropped in its row at %j goes before %s', (point, expected) => {
  expect(siblingBehind(row, point, { parentId: 'pool', exceptId: 'c' })).toBe(expected);
});

test.each([
  ['alice', 10, 6],
  [undefined, 10, 254],
])('the line before %s', (beforeId, left, middle) => {
  const line = landingLine(boxes, { parentId: 'cluster' }, beforeId);
  expect(line).toMatchObject({ left, width: 100, top: middle - 2 });
});

test('the line between members in a row is vertical', () => {
  const spot = { parentId: 'pool', exceptId: 'a' };
  expect(landingLine(row, spot, 'c')).toEqual({ left: 244, top: 40, width: 4, height: 100 });
  expect(landingLine(row, spot, undefined)).toEqual({ left: 352, top: 40, width: 4, height: 100 });
});

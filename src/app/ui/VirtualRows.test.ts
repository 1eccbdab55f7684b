import { expect, test } from 'vitest';
import { rowsToRender } from './VirtualRows.tsx';

const VISIBLE = { startIndex: 0, endIndex: 1, overscan: 1, count: 50 };

test('a pinned row is rendered with its neighbors', () => {
  expect(rowsToRender(VISIBLE, [20])).toEqual([0, 1, 2, 19, 20, 21]);
});

test('a pinned row that no longer exists is ignored', () => {
  expect(rowsToRender(VISIBLE, [-1, 50, 200])).toEqual([0, 1, 2]);
});

import { expect, test, vi } from 'vitest';
import { memoizeByReads, type Read } from './memoizeByReads.ts';

interface Input {
  readonly side: 'left' | 'right';
  readonly left: number;
  readonly right: number;
}

function choose(read: Read<Input>): number {
  const side = read((input) => input.side);
  return read((input) => input[side]);
}

test('computes again only if a value that it has read differs', () => {
  const compute = vi.fn<typeof choose>(choose);
  const cached = memoizeByReads(compute, 10);
  expect(cached({ side: 'left', left: 1, right: 2 })).toBe(1);
  expect(cached({ side: 'left', left: 1, right: 3 })).toBe(1);
  expect(compute).toHaveBeenCalledTimes(1);
  expect(cached({ side: 'right', left: 1, right: 3 })).toBe(3);
  expect(cached({ side: 'left', left: 4, right: 3 })).toBe(4);
  expect(cached({ side: 'right', left: 4, right: 3 })).toBe(3);
  expect(compute).toHaveBeenCalledTimes(3);
});

test('empties the cache when it is full', () => {
  const compute = vi.fn<typeof choose>(choose);
  const cached = memoizeByReads(compute, 2);
  const values = [1, 2, 1, 3, 1];
  expect(values.map((left) => cached({ side: 'left', left, right: 0 }))).toEqual(values);
  expect(compute).toHaveBeenCalledTimes(4);
});

import { expect, test, vi } from 'vitest';
import { navigateTree } from './navigateTree.ts';

const ROWS = [
  { id: 'open', parentId: undefined, isOpen: true },
  { id: 'leaf', parentId: 'open', isOpen: undefined },
  { id: 'closed', parentId: undefined, isOpen: false },
];

test.each([
  ['ArrowDown', 'open', 'leaf', []],
  ['ArrowDown', 'closed', 'closed', []],
  ['ArrowUp', 'closed', 'leaf', []],
  ['ArrowUp', 'open', 'open', []],
  ['ArrowRight', 'open', 'leaf', []],
  ['ArrowRight', 'leaf', 'leaf', []],
  ['ArrowRight', 'closed', 'closed', [[['closed'], true]]],
  ['ArrowLeft', 'open', 'open', [[['open'], false]]],
  ['ArrowLeft', 'leaf', 'open', []],
  ['ArrowLeft', 'closed', 'closed', []],
  ['Home', 'closed', 'open', []],
  ['End', 'open', 'closed', []],
  ['*', 'open', 'open', [[['open', 'closed'], true]]],
  ['Tab', 'open', undefined, []],
])('%s on the %s row focuses %s', (key, from, to, changes) => {
  const setOpen = vi.fn();
  expect(navigateTree({ key } as KeyboardEvent, ROWS, from, setOpen)).toBe(to);
  expect(setOpen.mock.calls).toEqual(changes);
});

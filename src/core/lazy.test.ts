import { expect, test, vi } from 'vitest';
import { memoize, memoizeText } from './lazy.ts';

test.each([undefined, false, 0])('memoize computes the result %s only once', (result) => {
  const compute = vi.fn((_key: object) => result);
  const [cached, key] = [memoize(compute), {}];
  expect([cached(key), cached(key)]).toEqual([result, result]);
  expect(compute).toHaveBeenCalledOnce();
});

test('memoizeText keeps the results that are in use, and drops the others', () => {
  const compute = vi.fn((_text: string) => undefined);
  const cached = memoizeText(compute, 2);
  for (const text of 'abacadaeab') cached(text);
  expect(compute.mock.calls.join('')).toBe('abcdeb');
});

import { expect, test, vi } from 'vitest';
import { memoizeSteps, runSteps } from './steps.ts';

function setUp() {
  const finish = vi.fn(() => ({}));
  const steps = memoizeSteps(function* (_key: object) {
    yield;
    return finish();
  });
  return { finish, steps, key: {} };
}

test('a result is computed once for each key', () => {
  const { finish, steps, key } = setUp();
  const result = runSteps(steps(key));
  expect(steps(key).next().value).toBe(result);
  expect(runSteps(steps({}))).not.toBe(result);
  expect(finish).toHaveBeenCalledTimes(2);
});

test('a paused computation returns the result of one that overtook it', () => {
  const { steps, key } = setUp();
  const paused = steps(key);
  expect(paused.next().done).toBe(false);
  const result = runSteps(steps(key));
  expect(runSteps(paused)).toBe(result);
});

test('a computation that throws is tried again', () => {
  const { finish, steps, key } = setUp();
  finish.mockImplementationOnce(() => {
    throw new Error('failed');
  });
  expect(() => runSteps(steps(key))).toThrow('failed');
  expect(runSteps(steps(key))).toEqual({});
});

import { runInNewContext } from 'node:vm';

/**
 * Runs `work`, and fails if it hangs. Vitest's timeout cannot interrupt synchronous code. Choose an input that takes about a
 * second in linear time and many minutes in quadratic time, so that the load of the machine cannot decide the result.
 */
export function withoutHang<Result>(work: () => Result): Result {
  return runInNewContext('work()', { work }, { timeout: 120_000 });
}

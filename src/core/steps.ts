/** A computation that pauses between small steps, so that its caller can handle input in between. */
export type Steps<T> = Generator<void, T, void>;

/** Runs all remaining steps and returns the result. */
export function runSteps<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** Reads properties that are computed on first use, one in each step. */
export function* readInSteps<T extends object>(lazy: T, ...keys: readonly (keyof T)[]): Steps<void> {
  for (const key of keys) {
    Reflect.get(lazy, key);
    yield;
  }
}

/** Caches the result for each argument object, held weakly. An abandoned computation leaves nothing in the cache. */
export function memoizeSteps<K extends object, V extends object>(compute: (key: K) => Steps<V>): (key: K) => Steps<V> {
  const cache = new WeakMap<K, V>();
  return function* (key) {
    const computed = cache.get(key) ?? (yield* compute(key));
    // Another caller may have finished while this one was paused.
    const value = cache.get(key) ?? computed;
    cache.set(key, value);
    return value;
  };
}

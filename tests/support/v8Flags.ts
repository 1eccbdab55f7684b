/**
 * The engine has thousands of warm functions, and V8 optimizes them on a core that other tests need. These flags make it inline less,
 * and optimize only hot code.
 */
export const OPTIMIZE_LESS = [
  '--max-inlined-bytecode-size=60',
  '--max-inlined-bytecode-size-cumulative=100',
  '--invocation-count-for-turbofan=30000',
];

/** The engine allocates many short-lived objects. Larger generations save most collections. */
export const COLLECT_LESS = [
  '--max-semi-space-size=64',
  '--initial-old-space-size=1024',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];

import { memoize } from '../../src/core/lazy.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';

/** The analysis of single failures, which the laws share. */
export const reportOf = memoize((design: Design) => analyzeResilience(engine.simulate(design), 1));

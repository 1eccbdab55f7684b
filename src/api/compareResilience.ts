import type { Design } from '#core/model/design.ts';
import type { ComparedReport } from '#core/resilience/report.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience, type Order } from '#engine/resilience/analyzeResilience.ts';
import { makeComparable } from '#engine/resilience/makeComparable.ts';

/** Analyzes several designs with the same assumptions and the same kinds of failure domain. */
export function compareResilience(
  designs: readonly Design[],
  order: Order,
  onProgress?: (position: number, done: number) => void,
): ComparedReport[] {
  return makeComparable(designs, (design) => engine.analyze(design).index).map(({ design, ...terms }, at) => ({
    ...analyzeResilience(engine.simulate(design), order, (done) => onProgress?.(at, done)),
    ...terms,
  }));
}

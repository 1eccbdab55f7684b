import type { Design } from '#core/model/design.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience, type Order } from '#engine/resilience/analyzeResilience.ts';

/** The analysis of each design, and whether its assumptions differ from those of the first. */
export function compareResilience(
  designs: readonly Design[],
  order: Order,
  onProgress?: (position: number, done: number) => void,
): (ResilienceReport & { readonly hadOtherAssumptions: boolean })[] {
  return designs
    .map((design, at) => analyzeResilience(engine.simulate(design), order, (done) => onProgress?.(at, done)))
    .map((report, _, [first]) => ({
      ...report,
      hadOtherAssumptions: !isSameValue(report.assumptions, first?.assumptions),
    }));
}

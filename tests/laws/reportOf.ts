import { memoize } from '../../src/core/lazy.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { Goal } from '../../src/core/model/goal.ts';
import type { Facts } from '../../src/document/facts.ts';
import { createExampleMarker } from '../../src/document/markExamples.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';

/** The analysis of single failures, which the laws share. */
export const reportOf = memoize((design: Design) => analyzeResilience(engine.simulate(design), 1));

/** What the document of a design is written from, if the design has this goal. */
export function documentFacts(design: Design, goal?: Goal): Facts {
  const analysis = Object.create(engine.analyze(design), { design: { value: { ...design, goal } } });
  const examples = createExampleMarker(engine, design);
  return { engine, analysis, healthy: engine.simulate(design), report: reportOf(design), examples };
}

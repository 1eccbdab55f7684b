import { findShortfalls } from '#core/resilience/shortfalls.ts';
import { defectsIn } from '#core/rules/defectsIn.ts';
import { goalNotMet } from '#core/rules/goalNotMet.ts';
import type { Finding } from '#core/rules/rule.ts';
import { completeFindings, toFinding } from '#core/rules/runRules.ts';
import type { Steps } from '#core/steps.ts';
import { describeShortfalls } from '#formats/resilience/describeShortfalls.ts';
import type { Analysis } from '../analysis.ts';
import { analyzeInSteps } from './analyzeResilience.ts';

/** A warning for each way in which the design misses its stored goal. */
export function* goalFindings(checked: Analysis, findings: readonly Finding[]): Steps<readonly Finding[]> {
  const { design, index, events } = checked;
  if (!design.goal) return [];
  const healthy = checked.replay(events, defectsIn(completeFindings(findings, index)));
  // Only the downtime depends on combinations of failures.
  const order = design.goal.maxDowntimeMinutes === undefined ? 1 : 2;
  const report = yield* analyzeInSteps(healthy, order);
  return describeShortfalls(findShortfalls(design.goal, report), report).flatMap(({ serviceIds, text }) => {
    const [first, ...related] = serviceIds;
    const element = index.get(first);
    return element ? toFinding(goalNotMet, element, { message: text, related }, design) : [];
  });
}

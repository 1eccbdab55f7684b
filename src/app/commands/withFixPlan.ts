import type { Result } from '#core/result.ts';
import type { Engine } from '#engine/addRules.ts';
import { planFix, planFixes, type FixPlan, type WantedFix, type WantedFixes } from '../state/findings/planFix.ts';
import { isSmall } from '../state/isSmall.ts';
import { runJob } from '../state/jobs/runJob.ts';
import { shareElements } from '../state/jobs/shareElements.ts';
import { waitFor } from '../state/waitFor.ts';

/** Plans one fix or many, and passes on the plan unless the user cancels. For a small design, it does so at once. */
export function withFixPlan(
  engine: Engine,
  wanted: WantedFix | WantedFixes,
  onPlan: (plan: FixPlan | undefined) => void,
): void {
  const before = wanted.design;
  const isOne = 'finding' in wanted;
  if (isSmall(before)) return onPlan(isOne ? planFix(engine, wanted) : planFixes(engine, wanted));
  waitFor(
    isOne ? 'Checking the fix' : 'Checking the fixes',
    (options): Promise<Result<FixPlan | undefined, string>> =>
      isOne ? runJob('planFix', wanted, options) : runJob('planFixes', wanted, options),
    (plan) => onPlan(plan && { ...plan, before, after: shareElements(before, plan.after) }),
  );
}

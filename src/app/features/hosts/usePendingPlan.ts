import { useMemo } from 'react';
import type { Design } from '#core/model/design.ts';
import type { EntryPlan } from '#hosts/planEntry.ts';
import { hasLongSheet } from '../../commands/pendingHosts.ts';
import { planPending, type PendingChanges } from '../../state/jobs/planHosts.ts';
import { shareElements } from '../../state/jobs/shareElements.ts';
import { useJob, type LiveWork } from '../../state/jobs/useJob.ts';

/** Plans the pending changes. A long sheet is planned in a worker, and until that `work` is ready, the plan is an earlier one. */
export function usePendingPlan(
  design: Design,
  pending: PendingChanges,
): { readonly plan: EntryPlan; readonly work: LiveWork | undefined } {
  const input = useMemo(() => (hasLongSheet(pending) ? { design, pending } : undefined), [design, pending]);
  const work = useJob('planHosts', input);
  // Another sheet has another stem.
  const output = input && work.output?.idStem === pending.idStem ? work.output : undefined;
  const plan = useMemo(
    () =>
      output
        ? { ...output, design: shareElements(design, output.design), edit: () => shareElements(design, output.after) }
        : undefined,
    [design, output],
  );
  const own = useMemo(
    () => plan ?? planPending(design, input ? { ...pending, entry: [] } : pending),
    [plan, design, input, pending],
  );
  return { plan: own, work: input && work };
}

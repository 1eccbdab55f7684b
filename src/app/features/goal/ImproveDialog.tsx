import { allow } from '#core/edits/verdict.ts';
import { describeGoal } from '#core/model/goal.ts';
import { improvementBlocks } from '#formats/resilience/improvementBlocks.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DocumentBlock } from '../../components/DocumentSections.tsx';
import type { JobInput } from '../../state/jobs/jobs.ts';
import { shareElements } from '../../state/jobs/shareElements.ts';
import { useJob } from '../../state/jobs/useJob.ts';
import { applyVerdict, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';

export type ImproveRequest = JobInput<'improve'>;

/** Searches in a worker for the steps that meet a goal, and applies them as one edit. Closing the dialog stops the search. */
export function ImproveDialog({
  request,
  onClose,
}: {
  readonly request: ImproveRequest;
  readonly onClose: () => void;
}) {
  const { output: answer, phase, done = 0 } = useJob('improve', request);
  // Another tab can change the design while the dialog is open.
  const canApply = useEditor(({ history, readOnly }) => history.present === request.design && !readOnly);
  const found = answer?.ok ? answer.value : undefined;
  const count = found?.steps.length ?? 0;
  const apply = (): void => {
    if (found) {
      const label = count === 1 ? 'Apply 1 improvement' : `Apply ${count} improvements`;
      applyVerdict(allow(label, () => shareElements(request.design, found.design)));
    }
    onClose();
  };
  return (
    <Dialog title="Improvements" wide onClose={onClose}>
      <div className="report flex flex-col gap-2 text-sm">
        <p>Goal: {describeGoal(request.goal)}.</p>
        {phase === 'running' && <progress aria-label="Searching" value={done} className="w-full accent-accent" />}
        <div role="status">
          {phase === 'failed' && <p className="text-bad">The search failed.</p>}
          {answer?.ok === false && <p className="text-bad">{answer.error}</p>}
          {found && improvementBlocks(found).map((block, at) => <DocumentBlock key={at} block={block} />)}
        </div>
        <DialogActions>
          <Button onClick={onClose}>{phase === 'running' || count > 0 ? 'Cancel' : 'Close'}</Button>
          {count > 0 && (
            <Button look="accent" disabled={!canApply} onClick={apply}>
              {count === 1 ? 'Apply 1 step' : `Apply ${count} steps`}
            </Button>
          )}
        </DialogActions>
      </div>
    </Dialog>
  );
}

import { useEffect, useState } from 'react';
import { allow } from '#core/edits/verdict.ts';
import { describeGoal } from '#core/model/goal.ts';
import { fail } from '#core/result.ts';
import { improvementBlocks } from '#formats/resilience/improvementBlocks.ts';
import { createWorkerCall } from '#platform/workers/workerCall.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DocumentBlock } from '../../components/DocumentSections.tsx';
import { applyVerdict, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import type { ImproveAnswer, ImproveRequest } from './improveWorker.ts';

const search = createWorkerCall<ImproveRequest, ImproveAnswer, number>(
  // Vite finds the worker by exactly this expression.
  () => new Worker(new URL('./improveWorker.ts', import.meta.url), { type: 'module' }),
);

/** Searches in a worker for the steps that meet a goal, and applies them as one edit. Closing the dialog stops the search. */
export function ImproveDialog({
  request,
  onClose,
}: {
  readonly request: ImproveRequest;
  readonly onClose: () => void;
}) {
  const [state, setState] = useState<{ readonly done: number } | ImproveAnswer>({ done: 0 });
  // Another tab can change the design while the dialog is open.
  const canApply = useEditor(({ history, readOnly }) => history.present === request.design && !readOnly);
  useEffect(() => {
    const controller = new AbortController();
    void search(request, { onProgress: (done) => setState({ done }), signal: controller.signal }).then((answer) =>
      setState(answer ?? fail('The search failed.')),
    );
    return () => controller.abort();
  }, [request]);
  const found = 'ok' in state && state.ok ? state.value : undefined;
  const count = found?.steps.length ?? 0;
  const apply = (): void => {
    if (found) {
      const label = count === 1 ? 'Apply 1 improvement' : `Apply ${count} improvements`;
      applyVerdict(allow(label, () => found.design));
    }
    onClose();
  };
  return (
    <Dialog title="Improvements" wide onClose={onClose}>
      <div className="report flex flex-col gap-2 text-sm">
        <p>Goal: {describeGoal(request.goal)}.</p>
        {'done' in state && <progress aria-label="Searching" value={state.done} className="w-full accent-accent" />}
        <div role="status">
          {'ok' in state && !state.ok && <p className="text-bad">{state.error}</p>}
          {found && improvementBlocks(found).map((block, at) => <DocumentBlock key={at} block={block} />)}
        </div>
        <DialogActions>
          <Button onClick={onClose}>{'done' in state || count > 0 ? 'Cancel' : 'Close'}</Button>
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

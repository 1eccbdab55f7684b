import { useState } from 'react';
import { Dialog } from '../../components/Dialog.tsx';
import { currentDesign, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { GoalFields } from './GoalFields.tsx';
import { ImproveDialog, type ImproveRequest } from './ImproveDialog.tsx';

/** Searches for improvements. If the design has no goal, asks for one first. */
export function FindImprovements({ onClose }: { readonly onClose: () => void }) {
  const goal = useEditor((state) => state.history.present.goal);
  const [request, setRequest] = useState(currentRequest);
  if (request) return <ImproveDialog request={request} onClose={onClose} />;
  return (
    <Dialog title="Set a goal" onClose={onClose}>
      <div className="flex flex-col gap-3 text-sm">
        <p>
          The search finds the fewest steps that meet a goal. Enter at least one requirement. It is saved with the
          design.
        </p>
        <GoalFields goal={goal} />
        <DialogActions>
          <Button onClick={onClose}>Close</Button>
          <Button look="accent" disabled={!goal} onClick={() => setRequest(currentRequest())}>
            Find improvements
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

function currentRequest(): ImproveRequest | undefined {
  const design = currentDesign();
  return design.goal && { design, goal: design.goal };
}

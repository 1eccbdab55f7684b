import { useWait } from '../state/waitFor.ts';
import { Button } from '../ui/Button.tsx';
import { DialogActions } from '../ui/DialogActions.tsx';
import { Dialog } from './Dialog.tsx';

/** The progress of a command that takes long. It opens on top of any other dialog. */
export function WaitDialog() {
  const wait = useWait((state) => state.wait);
  if (!wait) return null;
  return (
    <Dialog title={wait.title} onClose={wait.cancel}>
      <progress aria-label={wait.title} value={wait.done} className="mb-4 w-full accent-accent" />
      <DialogActions>
        <Button onClick={wait.cancel}>Cancel</Button>
      </DialogActions>
    </Dialog>
  );
}

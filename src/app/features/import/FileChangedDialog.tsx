import { saveAs, saveInto } from '../../commands/saveInPlace.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { notify } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { openFile } from './openFile.ts';

/** Asks what to do when the design is saved to a file that another program has changed. */
export function FileChangedDialog({
  handle,
  onClose,
}: {
  readonly handle: FileSystemFileHandle;
  readonly onClose: () => void;
}) {
  const choose = (act: () => Promise<void>) => (): void => {
    onClose();
    void act();
  };
  return (
    <Dialog title="The file has changed on disk" onClose={onClose}>
      <div className="flex flex-col gap-3 text-sm">
        <p className="break-words">
          <bdi className="font-semibold">{handle.name}</bdi> has changed since you opened or saved it. Overwriting it
          discards those changes.
        </p>
        <p className="text-muted">
          If you open the file, it becomes a separate design. Your edits remain available under “Designs”.
        </p>
        <DialogActions>
          <Button data-autofocus onClick={onClose}>
            Cancel
          </Button>
          <Button onClick={choose(() => openAgain(handle))}>Open the file</Button>
          <Button onClick={choose(saveAs)}>Save as…</Button>
          <Button look="danger" onClick={choose(() => saveInto(handle))}>
            Overwrite
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

async function openAgain(handle: FileSystemFileHandle): Promise<void> {
  const file = await handle.getFile().catch(() => undefined);
  if (file) await openFile(file, handle);
  else notify(`Could not read ${handle.name}.`, 'bad');
}

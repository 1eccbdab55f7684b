import type { SavedDesign } from '#platform/persistence/savedDesign.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { eraseSaved, listedTitle } from '../../state/designList.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';

/** Asks before a design is erased: one in the trash, or one that could not be moved there. */
export function EraseDialog({ saved, onClose }: { readonly saved: SavedDesign; readonly onClose: () => void }) {
  return (
    <Dialog title="Erase design" onClose={onClose}>
      <div className="flex flex-col gap-4">
        <p className="text-sm break-words">
          {saved.deletedAt === undefined && 'Browser storage has no room to move this design to the trash. '}
          Erase “<bdi>{listedTitle(saved)}</bdi>” and all its versions? This cannot be undone.
        </p>
        <DialogActions>
          <Button data-autofocus onClick={onClose}>
            Cancel
          </Button>
          <Button
            look="danger"
            onClick={() => {
              onClose();
              void eraseSaved(saved);
            }}
          >
            Erase design
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

import { Download, History } from 'lucide-react';
import { downloadFile } from '../../../platform/files.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { replaceDesign } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatDateTime } from '../saved-designs/formatDateTime.ts';
import { useLastValidVersion } from '../saved-designs/useLastValidVersion.ts';

interface Lost {
  readonly id: string;
  readonly text: string;
  readonly onClose: () => void;
}

/** The copy kept in this browser cannot be opened: it can still be saved, and an earlier version may be whole. */
export function CorruptDesignDialog({ id, text, onClose }: Lost) {
  const earlier = useLastValidVersion(id);
  return (
    <Dialog title="The kept design cannot be opened" onClose={onClose}>
      <div className="flex flex-col gap-4">
        <p className="text-sm text-muted">
          What this browser had kept is damaged or was made by a newer Quorate. It stays where it is, and you go on with
          an empty design. Save it as a file to look into it or to open it with a newer Quorate.
        </p>
        {earlier && (
          <p className="flex flex-wrap items-center justify-between gap-2 rounded-lg border border-line px-3 py-2 text-sm">
            The version of {formatDateTime(earlier.at)} is whole.
            <Button
              onClick={() => {
                onClose();
                replaceDesign('Open an earlier version', earlier.design);
              }}
            >
              <History aria-hidden="true" size={14} /> Open this version
            </Button>
          </p>
        )}
        <DialogActions>
          <Button onClick={() => downloadFile('kept-design.json', text, 'application/json')}>
            <Download aria-hidden="true" size={14} /> Save the kept copy
          </Button>
          <Button look="accent" onClick={onClose}>
            Start empty
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

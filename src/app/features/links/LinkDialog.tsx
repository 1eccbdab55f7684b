import { useMemo } from 'react';
import { shownTitle } from '../../../core/model/design.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { notify, replaceDesign } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatTypes } from '../../ui/formatTypes.ts';
import { ProblemsDialog } from '../import/ProblemsDialog.tsx';
import { dropLink } from './incomingLink.ts';
import { readLink } from './readLink.ts';

/** Shows what a link holds before anything is opened, or why it cannot be opened. Nothing is downloaded or run. */
export function LinkDialog({ fragment }: { readonly fragment: string }) {
  const read = useMemo(() => readLink(fragment), [fragment]);
  if (!read.ok) return <ProblemsDialog title="Cannot open the link" problems={read.error} onClose={dropLink} />;
  const design = read.value;
  return (
    <Dialog title="A design from a link" onClose={dropLink}>
      <div className="flex flex-col gap-3">
        <div>
          <h3 className="text-base font-semibold break-words">
            <bdi>{shownTitle(design)}</bdi>
          </h3>
          <p className="mt-1 text-sm">{formatTypes(Object.values(design.elements)) || 'No elements yet.'}</p>
        </div>
        <p className="text-sm text-muted">
          It opens as a design of its own, which is then kept in this browser. What you have here stays under “Designs”.
        </p>
        <DialogActions>
          <Button onClick={dropLink}>Not now</Button>
          <Button
            look="accent"
            data-autofocus
            onClick={() => {
              dropLink();
              replaceDesign('Open the link', design);
              notify(`“${shownTitle(design)}” from the link is open. Undo brings the previous design back.`);
            }}
          >
            Open as a new design
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

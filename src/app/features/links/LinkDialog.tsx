import { useMemo } from 'react';
import { shownTitle } from '#core/model/design.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { notify, replaceDesign, showView } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatTypes } from '../../ui/formatTypes.ts';
import { ProblemsDialog } from '../import/ProblemsDialog.tsx';
import { clearIncomingLink } from './incomingLink.ts';
import { linkedView } from './linkedView.ts';
import { readLink } from './readLink.ts';

/** Previews the design in a share link before it is opened, or shows why it is invalid. Nothing is downloaded or run. */
export function LinkDialog({ fragment }: { readonly fragment: string }) {
  const read = useMemo(() => readLink(fragment), [fragment]);
  if (!read.ok)
    return <ProblemsDialog title="Cannot open the link" problems={read.error} onClose={clearIncomingLink} />;
  const design = read.value;
  return (
    <Dialog title="Open a shared design" onClose={clearIncomingLink}>
      <div className="flex flex-col gap-3">
        <div>
          <h3 className="text-base font-semibold break-words">
            <bdi>{shownTitle(design)}</bdi>
          </h3>
          <p className="mt-1 text-sm">{formatTypes(Object.values(design.elements)) || 'No elements yet.'}</p>
        </div>
        <p className="text-sm text-muted">
          The design opens separately and is saved in this browser. Your existing designs remain available under
          “Designs”.
        </p>
        <DialogActions>
          <Button onClick={clearIncomingLink}>Not now</Button>
          <Button
            look="accent"
            data-autofocus
            onClick={() => {
              replaceDesign('Open link', design);
              showView(linkedView());
              clearIncomingLink();
              notify(`Opened “${shownTitle(design)}” from the link. Use Undo to restore the previous design.`);
            }}
          >
            Open as a new design
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

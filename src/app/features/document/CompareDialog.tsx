import { useState } from 'react';
import { printHtml } from '#formats/printers/printHtml.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { openDialog } from '../../state/shellState.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { DocumentLayout, DocumentStatus } from './DocumentLayout.tsx';
import { DocumentPreview } from './DocumentPreview.tsx';
import { OptionPicker, useChosen, useDocumentChoices } from './OptionPicker.tsx';
import { useAnalyzed, useChapters } from './useChapters.ts';

/** Sets the open design beside templates, saved designs or files. It shows the document's chapter on options. */
export function CompareDialog({ onClose }: { readonly onClose: () => void }) {
  const design = useEditor((state) => state.history.present);
  const [inDocument, setInDocument] = useDocumentChoices();
  // A comparison gets into the document only on request.
  const [choices, setChoices] = useState(inDocument);
  const options = useChosen(choices);
  const { input, pending } = useAnalyzed(design, options);
  const live = useChapters('comparison', input);
  const { chapters } = live;
  const isComplete = live.isReady && options.length > 0;
  return (
    <Dialog title="Compare designs" wide="table" onClose={onClose}>
      <DocumentLayout
        warnings={chapters?.warnings}
        preview={
          chapters && <DocumentPreview document={chapters} onKeyDown={({ key }) => key === 'Escape' && onClose()} />
        }
      >
        <OptionPicker choices={choices} onChange={setChoices} />
      </DocumentLayout>
      <DialogActions>
        <div className="flex min-w-36 flex-1 items-center text-sm max-sm:basis-full">
          <DocumentStatus {...live} pending={pending} />
        </div>
        <Button
          disabled={!isComplete}
          onClick={() =>
            chapters && downloadFile(`${downloadStem(design.title)}-comparison.html`, printHtml(chapters), 'text/html')
          }
        >
          Download as HTML
        </Button>
        <Button
          look="accent"
          disabled={options.length === 0}
          onClick={() => {
            setInDocument(choices);
            openDialog({ name: 'document' });
          }}
        >
          Add to the design document…
        </Button>
      </DialogActions>
    </Dialog>
  );
}

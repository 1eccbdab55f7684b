import { Download, Printer } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { NO_EVENTS } from '#core/model/simulationState.ts';
import { DOCUMENT_FORMATS, type DocumentFormat } from '#formats/printers/printDocument.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatShortcut } from '../../ui/formatShortcut.ts';
import { DesignPicker, type PickedDesign } from '../import/DesignPicker.tsx';
import { CheckRow } from './CheckRow.tsx';
import { DocumentFields } from './DocumentFields.tsx';
import { DocumentLayout, DocumentStatus } from './DocumentLayout.tsx';
import { DocumentPreview } from './DocumentPreview.tsx';
import { downloadDocument } from './downloadDocument.ts';
import { FindingFields } from './FindingFields.tsx';
import { OptionPicker, useChosen, useDocumentChoices } from './OptionPicker.tsx';
import { SectionFields } from './SectionFields.tsx';
import { useDocument } from './useDocument.ts';

const FORMAT_NAMES: Readonly<Record<DocumentFormat, string>> = {
  docx: 'Word',
  html: 'HTML',
  md: 'Markdown',
  rst: 'reST',
};

/**
 * The design document with its settings, a preview and its downloads. With `prints`, it is printed as soon as it is ready.
 * With `isHealthy`, it leaves out the simulated failure.
 */
export function DocumentDialog({
  prints,
  isHealthy,
  onClose,
}: {
  readonly prints: boolean;
  readonly isHealthy: boolean;
  readonly onClose: () => void;
}) {
  const design = useEditor((state) => state.history.present);
  const [choices, setChoices] = useDocumentChoices();
  const options = useChosen(choices);
  const events = useEditor((state) => (isHealthy ? NO_EVENTS : state.events));
  const [showsChanges, setShowsChanges] = useState(false);
  const [earlier, setEarlier] = useState<PickedDesign>();
  const live = useDocument(design, options, events, earlier);
  const { document, isReady } = live;
  const [isPrintWanted, setPrintWanted] = useState(prints);
  const onPrinted = useCallback(() => setPrintWanted(false), []);
  const onKeyDown = useCallback(
    (event: KeyboardEvent): void => {
      if (event.key === 'Escape' && event.view !== window) onClose();
      if (formatShortcut(event) !== 'Ctrl+P') return;
      event.preventDefault();
      setPrintWanted(true);
    },
    [onClose],
  );
  useEffect(() => {
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, [onKeyDown]);
  return (
    <Dialog title="Design document" wide="table" onClose={onClose}>
      <DocumentLayout
        warnings={[
          ...(events.length > 0 ? ['The document shows the current failure scenario.'] : []),
          ...(document?.warnings ?? []),
        ]}
        preview={
          document && (
            <DocumentPreview
              document={document}
              isPrinting={isPrintWanted && isReady}
              onPrinted={onPrinted}
              onKeyDown={onKeyDown}
            />
          )
        }
      >
        <DocumentFields settings={design.document} />
        <OptionPicker choices={choices} onChange={setChoices} />
        <SectionFields settings={design.document} hasOptions={options.length > 0} />
        <div>
          <CheckRow
            isOn={showsChanges}
            onChange={(isOn) => {
              setShowsChanges(isOn);
              setEarlier(undefined);
            }}
          >
            What has changed since…
          </CheckRow>
          {showsChanges && <DesignPicker onPick={setEarlier} />}
        </div>
        <FindingFields design={design} findings={live.findings} />
      </DocumentLayout>
      <DialogActions>
        <div className="flex min-w-36 flex-1 items-center text-sm max-sm:basis-full">
          <DocumentStatus {...live} />
        </div>
        <Button disabled={!isReady} onClick={() => setPrintWanted(true)}>
          <Printer aria-hidden="true" size={14} /> Print or save as PDF…
        </Button>
        {DOCUMENT_FORMATS.map((format) => (
          <Button
            key={format}
            look={format === 'docx' ? 'accent' : 'plain'}
            aria-label={`Download ${FORMAT_NAMES[format]}`}
            disabled={!isReady}
            onClick={() => document && downloadDocument(document, format)}
          >
            <Download aria-hidden="true" size={14} /> {FORMAT_NAMES[format]}
          </Button>
        ))}
      </DialogActions>
    </Dialog>
  );
}

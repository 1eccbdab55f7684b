import { Download, Printer } from 'lucide-react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { patchView } from '#core/edits/patchView.ts';
import { NO_EVENTS } from '#core/model/simulationState.ts';
import { styleFields } from '#core/model/views.ts';
import { DOCUMENT_FORMATS, type DocumentFormat } from '#formats/printers/printDocument.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatShortcut } from '../../ui/formatShortcut.ts';
import { DesignPicker, type PickedDesign } from '../import/DesignPicker.tsx';
import { ReportProgress } from '../resilience/ReportProgress.tsx';
import { DocumentFields } from './DocumentFields.tsx';
import { DocumentPreview } from './DocumentPreview.tsx';
import { downloadDocument } from './downloadDocument.ts';
import { useDocument, type LiveDocument } from './useDocument.ts';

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
  const present = useEditor((state) => state.history.present);
  const style = useDiagramStyle((state) => state.style);
  // The only view of a design has the style of the screen, even if it does not store one.
  const design = useMemo(() => (present.views ? present : patchView(present, styleFields(style))), [present, style]);
  const events = useEditor((state) => (isHealthy ? NO_EVENTS : state.events));
  const [showsChanges, setShowsChanges] = useState(false);
  const [earlier, setEarlier] = useState<PickedDesign>();
  const live = useDocument(design, events, earlier);
  const { document, isReady } = live;
  const [isPrintWanted, setPrintWanted] = useState(prints);
  const onPrinted = useCallback(() => setPrintWanted(false), []);
  const [isSaving, setSaving] = useState(false);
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
  const save = async (format: DocumentFormat): Promise<void> => {
    if (!document || isSaving) return;
    setSaving(true);
    await downloadDocument(document, format);
    setSaving(false);
  };
  return (
    <Dialog title="Design document" wide="table" onClose={onClose}>
      <div className="mb-4 flex flex-wrap gap-4">
        <div style={{ flex: '1 1 17rem' }}>
          <DocumentFields settings={design.document} />
          <label className="flex min-h-7 items-center gap-2 text-sm max-lg:min-h-9">
            <input
              type="checkbox"
              checked={showsChanges}
              onChange={(event) => {
                setShowsChanges(event.target.checked);
                setEarlier(undefined);
              }}
            />
            What has changed since…
          </label>
          {showsChanges && <DesignPicker onPick={setEarlier} />}
          {events.length > 0 && (
            <p className="mt-2 text-sm text-warn">The document shows the current failure scenario.</p>
          )}
          {document?.warnings.map((warning) => (
            <p key={warning} className="mt-2 text-sm text-warn">
              {warning}
            </p>
          ))}
        </div>
        <div
          style={{ flex: '100 1 26rem', height: 'clamp(15rem, 86vh - 9rem, 45rem)' }}
          className="min-w-0 overflow-hidden rounded-md border border-line"
        >
          {document && (
            <DocumentPreview
              document={document}
              isPrinting={isPrintWanted && isReady}
              onPrinted={onPrinted}
              onKeyDown={onKeyDown}
            />
          )}
        </div>
      </div>
      <DialogActions>
        <div className="flex min-w-36 flex-1 items-center text-sm max-sm:basis-full">
          {isSaving ? <Progress label="Creating the file" /> : <Status live={live} />}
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
            onClick={() => void save(format)}
          >
            <Download aria-hidden="true" size={14} /> {FORMAT_NAMES[format]}
          </Button>
        ))}
      </DialogActions>
    </Dialog>
  );
}

function Status({ live: { analysis, isReady, done, error } }: { readonly live: LiveDocument }) {
  if (analysis.phase !== 'ready') return <ReportProgress live={analysis} />;
  if (error === undefined) return isReady ? null : <Progress label="Drawing the figures" done={done} />;
  return (
    <p role="alert" className="text-bad">
      {error}
    </p>
  );
}

function Progress({ label, done }: { readonly label: string; readonly done?: number }) {
  return (
    <label className="flex min-w-0 flex-1 items-center gap-2 text-muted">
      {label}
      <progress value={done} className="min-w-0 flex-1 accent-accent" />
    </label>
  );
}

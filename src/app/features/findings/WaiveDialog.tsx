import { useId, useState } from 'react';
import type { Finding } from '#core/rules/rule.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { labelKeys } from '../../ui/keyLabels.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { waive } from './resolveFinding.ts';

/** Asks for the reason of a waiver, which is required. */
export function WaiveDialog({ finding, onClose }: { readonly finding: Finding; readonly onClose: () => void }) {
  const id = useId();
  const [reason, setReason] = useState('');
  const given = reason.trim() !== '';
  return (
    <Dialog title={`Waive: ${finding.title}`} onClose={onClose}>
      <form
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          if (!given) return;
          waive(finding, reason.trim());
          onClose();
        }}
      >
        <p className="text-sm">{finding.message}</p>
        <label htmlFor={id} className="text-sm text-muted">
          Why is this acceptable? The reason is saved with the design and included in the report.
        </label>
        <textarea
          id={id}
          data-autofocus
          className={`${INPUT_CLASSES} min-h-24`}
          value={reason}
          maxLength={1000}
          onChange={(event) => setReason(event.target.value)}
          onKeyDown={(event) => {
            if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) event.currentTarget.form?.requestSubmit();
          }}
        />
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" look="accent" disabled={!given} title={labelKeys('Ctrl+Enter')}>
            Waive
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

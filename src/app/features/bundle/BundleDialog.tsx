import { ListOrdered, PackageCheck, Table2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Dialog } from '../../components/Dialog.tsx';
import { elementCount } from '../../state/elementCount.ts';
import { useFindings, useFindingsOf, withFindings } from '../../state/findings/checkedAnalysis.ts';
import { openDialog } from '../../state/shellState.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { ExampleValueList } from '../hosts/ExampleValueList.tsx';
import { usePendingChanges } from '../../commands/pendingHosts.ts';
import { WaivedFindings } from '../inspector/WaivedFindings.tsx';
import { BuildProgress } from './BuildProgress.tsx';
import { downloadBundle } from './downloadBundle.ts';
import { usePacking } from './packing.ts';
import { ReadyToDeploy } from './ReadyToDeploy.tsx';
import { useBlockers } from './useBlockers.ts';

/** The only place that downloads a bundle. It shows what blocks the bundle, unapplied host changes, leftover example values and waived findings. */
export function BundleDialog({ onClose }: { readonly onClose: () => void }) {
  const design = useEditor((state) => state.history.present);
  const packing = usePacking((state) => state.work);
  const isPending = usePendingChanges().entry.length > 0;
  const isChecked = useFindingsOf(design) !== undefined;
  const findings = useFindings();
  const blockers = useBlockers(design, 'dialog');
  // The dialog opens only after the first findings arrive, because they decide what gets the initial focus.
  const [isOpen, setOpen] = useState(false);
  if (isChecked && !isOpen) setOpen(true);
  useEffect(() => {
    if (!isOpen) withFindings(() => undefined, onClose);
  }, [isOpen, onClose]);
  const isEmpty = elementCount(design) === 0;
  if (!isOpen && !isEmpty) return null;
  return (
    <Dialog title="Download bundle" isSteady onClose={onClose}>
      <div className="flex flex-col gap-3">
        <p className="text-sm text-muted">
          {isEmpty
            ? 'The design is empty. Add a server or start from a template first.'
            : 'A ZIP archive with the configuration of all hosts, the runbook, the diagram and the findings.'}
        </p>
        {!isEmpty && design.imported && (
          <div className="flex flex-wrap items-center gap-2 rounded-lg bg-info-soft p-3 text-sm">
            <p className="flex-1 basis-48">The bundle sets up new hosts. To change the running cluster, use a plan.</p>
            <Button onClick={() => openDialog({ name: 'plan' })}>
              <ListOrdered aria-hidden="true" size={14} /> Plan change…
            </Button>
          </div>
        )}
        {!isEmpty && <ReadyToDeploy design={design} blockers={blockers} />}
        <ExampleValueList design={design} />
        <WaivedFindings findings={findings.filter((finding) => finding.waived !== undefined)} />
        <DialogActions>
          {isPending && (
            <p role="alert" className="basis-full rounded-lg bg-bad-soft p-3 text-sm">
              The host table has changes that are not applied yet. The bundle does not include them.
            </p>
          )}
          {packing && (
            <div className="flex basis-full">
              <BuildProgress work={packing} isFirst={false} />
            </div>
          )}
          <Button
            look={isPending ? 'accent' : 'plain'}
            {...(isPending && { 'data-autofocus': true })}
            onClick={() => openDialog({ name: 'hosts' })}
          >
            <Table2 aria-hidden="true" size={14} /> Edit hosts
          </Button>
          <Button
            look={isPending ? 'plain' : 'accent'}
            {...(!isPending && { 'data-autofocus': true })}
            disabled={isEmpty || !blockers.isReady}
            onClick={() => void downloadBundle(design)}
          >
            <PackageCheck aria-hidden="true" size={14} /> {isPending ? 'Download without these changes' : 'Download'}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

import { useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { WorkProgress } from '../../components/WorkProgress.tsx';
import { useJob } from '../../state/jobs/useJob.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { ChangeFigure } from './ChangeFigure.tsx';
import { ChangeSummary } from './ChangeSummary.tsx';
import { DesignPicker, type PickedDesign } from '../import/DesignPicker.tsx';
import { DifferenceList } from '../import/DifferenceList.tsx';

/** Compares the open design with a saved version, another design or configuration files. */
export function DiffDialog({ onClose }: { readonly onClose: () => void }) {
  const design = useEditor((state) => state.history.present);
  const [other, setOther] = useState<PickedDesign>();
  return (
    <Dialog title="Find differences" wide isSteady onClose={onClose}>
      <div className="flex flex-col gap-3">
        <p className="text-sm">
          Choose an earlier version, another design, or the configuration files of the running system. Of configuration,
          only the facts that it holds are compared.
        </p>
        <DesignPicker onPick={setOther} />
        {other && <Changes other={other} design={design} />}
        <DialogActions>
          <Button onClick={onClose}>Close</Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

function Changes({ other, design }: { readonly other: PickedDesign; readonly design: Design }) {
  const live = useJob(
    'describeDifferences',
    useMemo(() => ({ other, design }), [other, design]),
  );
  const found = live.phase === 'ready' ? live.output : undefined;
  if (!found) return <WorkProgress live={live} label="Comparing" what="The comparison" />;
  return (
    <>
      <ChangeSummary sentences={found.sentences} earlier={other} design={design} />
      <ChangeFigure drawn={found.image} design={design} />
      <DifferenceList found={found} name={other.name} />
    </>
  );
}

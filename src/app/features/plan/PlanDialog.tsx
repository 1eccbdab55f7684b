import { Download } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { PlanRefusal } from '#bundle/plan/plan.ts';
import type { ElementId } from '#core/model/element.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { downloadFile } from '#platform/files.ts';
import { IMPORTED_LABEL } from '#platform/persistence/versions.ts';
import { nameOfChosen } from '../../commands/readGivenFiles.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { notify, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { FileChoosers } from '../import/FileChoosers.tsx';
import { ProblemList } from '../import/ProblemList.tsx';
import { readDiffInput, readVersion, type ReadInput } from '../import/readDiffInput.ts';
import { useVersions } from '../saved-designs/useVersions.ts';
import { CurrentSelect, type CurrentChoice } from './CurrentSelect.tsx';
import { findUnknownSizes, withSizes } from './currentSizes.ts';
import { summarizeSteps } from './impacts.ts';
import { PlanReview } from './PlanReview.tsx';
import type { PackedPlan } from './planWorker.ts';
import { ReplacedSelect } from './ReplacedSelect.tsx';
import { SizeFields } from './SizeFields.tsx';
import { usePlan } from './usePlan.ts';

const REFUSALS: Readonly<Record<PlanRefusal['reason'], string>> = {
  'design-has-errors': 'No plan: the open design has errors that the current state does not have. Fix or waive them.',
  'unsafe-change': 'No plan: the change would put data at risk.',
  'cannot-generate': 'No plan: the steps cannot be generated.',
};

const NO_SIZES: ReadonlyMap<ElementId, number> = new Map();

/** Reviews and downloads the plan from the current state of a cluster to the open design. */
export function PlanDialog({
  versionAt,
  onClose,
}: {
  readonly versionAt: number | undefined;
  readonly onClose: () => void;
}) {
  const target = useEditor((state) => state.history.present);
  const [versions] = useVersions();
  const [chosen, choose] = useState<CurrentChoice | undefined>(versionAt);
  const [files, setFiles] = useState<{ readonly name: string; readonly read: ReadInput }>();
  const [replaced, setReplaced] = useState<readonly string[]>([]);
  const listed = typeof versions === 'string' ? [] : versions;
  // A design that was stored by an earlier release may have the versions of an import that was undone.
  const choice = chosen ?? (target.imported && listed.find(({ label }) => label === IMPORTED_LABEL)?.at);
  const text = listed.find(({ at }) => at === choice)?.text;
  const saved = useMemo(() => (text === undefined ? undefined : readVersion(text)), [text]);
  const current = choice === 'files' ? files?.read : saved;
  const given = current?.ok ? current.value : undefined;
  const unknown = useMemo(() => (given ? findUnknownSizes(given.design, target) : []), [given, target]);
  // The sizes belong to one current state, because another one can use the same ids for other disks.
  const [entered, enter] = useState<{ readonly of: DiffInput; readonly sizes: ReadonlyMap<ElementId, number> }>();
  const sizes = entered && entered.of === given ? entered.sizes : NO_SIZES;
  const sized = useMemo(() => given && withSizes(given, sizes), [given, sizes]);
  const answer = usePlan(sized, target, replaced);
  const plan = answer?.ok && answer.value.steps.length > 0 ? answer.value : undefined;
  const archive = answer?.ok ? answer.value.archive : undefined;
  return (
    <Dialog title="Plan change" wide="table" isSteady onClose={onClose}>
      <div className="flex flex-col gap-3 text-sm">
        <CurrentSelect versions={listed} choice={choice} onChoose={choose} />
        {choice === 'files' && (
          <div className="flex flex-wrap items-center gap-2">
            <FileChoosers
              onChoose={(given) =>
                void readDiffInput(given).then((read) => setFiles({ name: nameOfChosen(given), read }))
              }
            />
            <span className="min-w-0 break-words text-muted">{files?.name}</span>
          </div>
        )}
        {current?.ok && <ReplacedSelect design={target} replaced={replaced} onChange={setReplaced} />}
        {given && <SizeFields unknown={unknown} sizes={sizes} onChange={(next) => enter({ of: given, sizes: next })} />}
        <div role="status" className="font-semibold">
          {versions === 'failed' && choice !== 'files' && 'Cannot read the saved versions from browser storage.'}
          {current?.ok === false && 'The current state cannot be read.'}
          {current?.ok && !answer && (
            <>
              Planning… <progress aria-label="Planning" className="align-middle accent-accent" />
            </>
          )}
          {answer && (answer.ok ? summarizeSteps(answer.value.steps) : REFUSALS[answer.error.reason])}
        </div>
        {versions !== 'loading' && choice === undefined && (
          <p className="max-w-prose">
            A plan leads from what is running now to the open design. Select the version that was deployed, or the
            collected files of the cluster. If you start with <b>File &gt; Import a running cluster…</b> and then edit
            the design, the imported state is selected for you.
          </p>
        )}
        {current?.ok === false && <ProblemList problems={current.error} />}
        {answer?.ok === false && <ProblemList problems={answer.error.problems} />}
        {answer?.ok && !plan && <Caveats caveats={answer.value.caveats} />}
        {plan?.warning !== undefined && (
          <ProblemList label="Not covered" problems={[{ message: plan.warning, place: '' }]} mild />
        )}
        {plan && (
          <PlanReview plan={plan} design={target}>
            <Caveats caveats={plan.caveats} />
          </PlanReview>
        )}
        <DialogActions>
          <Button onClick={onClose}>Close</Button>
          <Button look="accent" disabled={!archive} onClick={() => archive && download(archive, plan !== undefined)}>
            <Download aria-hidden="true" size={14} /> Download plan
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

function Caveats({ caveats }: { readonly caveats: readonly string[] }) {
  if (caveats.length === 0) return null;
  return (
    <div>
      <h3 className="mb-1 text-xs font-semibold text-muted">Caveats</h3>
      <ProblemList label="Caveats" problems={caveats.map((message) => ({ message, place: '' }))} mild />
    </div>
  );
}

function download({ name, bytes }: NonNullable<PackedPlan['archive']>, hasSteps: boolean): void {
  downloadFile(name, bytes, 'application/zip');
  notify(`Downloaded ${name}.${hasSteps ? ' Start with its README.md.' : ''}`);
}

import { useMemo, useState, type FormEvent } from 'react';
import { dataSetsAt, isOfType } from '#convert/dataSets.ts';
import { allow } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import type { Result } from '#core/result.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { engine } from '#engine/engine.ts';
import { describeDefects } from '#core/model/defect.ts';
import { storageTypes } from '#templates/wizards/index.ts';
import { ChangeList } from '../../components/ChangeList.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DocumentBlock } from '../../components/DocumentSections.tsx';
import { WorkProgress } from '../../components/WorkProgress.tsx';
import { saveAnother } from '../../state/designList.ts';
import type { FixPlan } from '../../state/findings/planFix.ts';
import { isSmall } from '../../state/isSmall.ts';
import { previewStorage, storageRows, storageToSave } from '../../state/jobs/previewStorage.ts';
import { runJob } from '../../state/jobs/runJob.ts';
import { shareElements } from '../../state/jobs/shareElements.ts';
import { useJob } from '../../state/jobs/useJob.ts';
import { applyVerdict, select, useEditor } from '../../state/store.ts';
import { waitFor } from '../../state/waitFor.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatTypes } from '../../ui/formatTypes.ts';
import { FindingNames } from '../findings/FixDialog.tsx';
import { ReportProgress } from '../resilience/ReportProgress.tsx';
import { useReport } from '../resilience/useReport.ts';
import { WizardChoice } from './WizardChoice.tsx';

/** Puts the data of a mount or cluster on another type of storage, after a preview of what that gains and costs. */
export function ChangeStorageDialog({
  elementId,
  onClose,
}: {
  readonly elementId: ElementId;
  readonly onClose: () => void;
}) {
  const design = useEditor((state) => state.history.present);
  const analysis = engine.analyze(design);
  const sets = dataSetsAt(analysis, elementId);
  const current = storageTypes.find((one) => sets.every((data) => isOfType(data, one, analysis.index)));
  const [type = storageTypes[0], setType] = useState(storageTypes.find((one) => one !== current));
  const wanted = useMemo(() => ({ design, elementId, typeId: type.id }), [design, elementId, type]);
  const live = useJob('previewStorage', wanted, isSmall(design) ? previewStorage : undefined);
  const result = live.phase === 'ready' ? live.output : undefined;
  const plan = useMemo(
    () =>
      result?.ok ? { ...result.value, before: design, after: shareElements(design, result.value.after) } : undefined,
    [design, result],
  );
  const paths = joinNames(sets.map(({ mounts }) => mounts[0].path));
  const [saved, setSaved] = useState<Readonly<Record<string, string | undefined>>>({});
  const [status, setStatus] = useState('');
  const save = async (option: Result<Design, string>): Promise<void> => {
    const title = option.ok ? await saveAnother(option.value) : undefined;
    setSaved((all) => ({ ...all, [type.id]: title }));
    setStatus(title === undefined ? 'Could not save the design in this browser.' : `Saved “${title}” in this browser.`);
  };
  const saveOption = (): void => {
    if (isSmall(design)) void save(storageToSave(wanted));
    else
      waitFor(
        'Preparing the design',
        (options) => runJob('storageToSave', wanted, options),
        (option) => void save(option),
      );
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!plan || !applyVerdict(allow(`Change the storage of ${paths} to ${type.title}`, () => plan.after))) return;
    select([elementId, ...sets.map(({ mounts }) => mounts[0].id)].filter((id) => plan.after.elements[id]).slice(0, 1));
    onClose();
  };
  return (
    <Dialog title={`Change the storage of ${paths}`} wide isSteady onClose={onClose}>
      <form onSubmit={submit} className="@container flex min-h-[calc(min(86vh,54rem)-5rem)] flex-col gap-4">
        <div className="grid gap-4 @xl:grid-cols-[14rem_minmax(0,1fr)]">
          <fieldset className="flex flex-col gap-1">
            <legend className="sr-only">Type of storage</legend>
            {storageTypes.map((one) => (
              <WizardChoice
                key={one.id}
                title={one === current ? `${one.title} (current)` : saved[one.id] ? `${one.title} (saved)` : one.title}
                summary={one.summary}
                isChosen={one === type}
                onChoose={() => setType(one)}
              />
            ))}
          </fieldset>
          {!result && (
            <div>
              <WorkProgress live={live} label="Checking" what="The preview" />
            </div>
          )}
          {plan && <StoragePreview plan={plan} />}
          {result?.ok === false && (
            <p role="alert" className="self-start rounded-lg bg-bad-soft px-3 py-2 text-sm text-bad">
              {result.error}
            </p>
          )}
        </div>
        <DialogActions>
          <p role="status" className="mr-auto self-center text-sm">
            {status}
          </p>
          <Button onClick={onClose}>{status ? 'Close' : 'Cancel'}</Button>
          <Button disabled={!plan} onClick={saveOption}>
            Save as another design
          </Button>
          <Button type="submit" look="accent" disabled={!plan}>
            Apply
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

function StoragePreview({ plan: { before, after, changes, come } }: { readonly plan: FixPlan }) {
  const first = useReport(before, 2);
  const second = useReport(after, 2);
  const reports = [first, second];
  const pending = reports.find(({ phase }) => phase !== 'ready');
  const old = first.phase === 'ready' ? first.report : undefined;
  const now = second.phase === 'ready' ? second.report : undefined;
  const analyzed = useMemo(() => old && now && { design: before, after, old, now }, [before, after, old, now]);
  const rows = useJob('storageRows', analyzed, isSmall(before) ? storageRows : undefined);
  const viewNames = new Set(viewsOf(after).map(viewName));
  const lostViews = viewsOf(before)
    .map(viewName)
    .filter((name) => !viewNames.has(name));
  const missingIn = (design: Design, from: Design): string =>
    formatTypes(Object.values(from.elements).filter(({ id }) => !design.elements[id])) || 'nothing';
  return (
    <div className="flex flex-col gap-3 text-sm [&_td]:border-t [&_td]:border-line [&_td]:py-1 [&_td]:pr-2 [&_th]:pr-2 [&_th]:text-left">
      {[...new Set(reports.flatMap(({ report }) => describeDefects(report?.defects ?? [])))].map((defect) => (
        <p key={defect} className="text-bad">
          {defect}
        </p>
      ))}
      {rows.phase === 'ready' && rows.output && (
        <DocumentBlock block={{ type: 'table', rows: [['Estimate or hardware', 'Before', 'After'], ...rows.output] }} />
      )}
      {pending ? (
        <ReportProgress live={pending} />
      ) : (
        <WorkProgress live={rows} label="Comparing" what="The comparison" />
      )}
      <p>
        Adds {missingIn(before, after)}. Removes {missingIn(after, before)}.
      </p>
      {lostViews.length > 0 && <p>Removes the views that no longer apply: {joinNames(lostViews)}.</p>}
      {come.length > 0 && <FindingNames title="New findings" findings={come} />}
      <details>
        <summary className="min-h-6 cursor-pointer">All {changes.length} changes</summary>
        <ChangeList changes={changes} />
      </details>
      <p className="text-xs text-muted">Apply changes the open design. It does not move the data of running servers.</p>
    </div>
  );
}

import { memo, useMemo, useState, type FormEvent } from 'react';
import { changeStorage } from '#convert/changeStorage.ts';
import { dataSetsAt, isOfType } from '#convert/dataSets.ts';
import { storageOption } from '#convert/storageOption.ts';
import { allow } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { engine } from '#engine/engine.ts';
import { describeDefects } from '#core/model/defect.ts';
import { factsOf } from '#document/facts.ts';
import { optionRows } from '#document/optionBlocks.ts';
import { optionsOf } from '#document/options.ts';
import { newId } from '#platform/newId.ts';
import { storageTypes } from '#templates/wizards/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DocumentBlock } from '../../components/DocumentSections.tsx';
import { saveAnother } from '../../state/designList.ts';
import { planOf } from '../../state/findings/planFix.ts';
import { applyVerdict, select, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { ChangeItem } from '../../ui/ChangeItem.tsx';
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
  const result = useMemo(() => changeStorage(engine, design, { elementId, type }, newId), [design, elementId, type]);
  const paths = joinNames(sets.map(({ mounts }) => mounts[0].path));
  const [saved, setSaved] = useState<Readonly<Record<string, string | undefined>>>({});
  const [status, setStatus] = useState('');
  const saveOption = async (): Promise<void> => {
    const option = storageOption(engine, design, { elementId, type });
    const title = option.ok ? await saveAnother(option.value) : undefined;
    setSaved((all) => ({ ...all, [type.id]: title }));
    setStatus(title === undefined ? 'Could not save the design in this browser.' : `Saved “${title}” in this browser.`);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!result.ok || !applyVerdict(allow(`Change the storage of ${paths} to ${type.title}`, () => result.value)))
      return;
    select(
      [elementId, ...sets.map(({ mounts }) => mounts[0].id)].filter((id) => result.value.elements[id]).slice(0, 1),
    );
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
          {result.ok ? (
            <StoragePreview before={design} after={result.value} />
          ) : (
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
          <Button disabled={!result.ok} onClick={() => void saveOption()}>
            Save as another design
          </Button>
          <Button type="submit" look="accent" disabled={!result.ok}>
            Apply
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

function StoragePreview({ before, after }: { readonly before: Design; readonly after: Design }) {
  const { changes, come } = useMemo(() => planOf(engine, '', before, after), [before, after]);
  const reports = [useReport(before, 2), useReport(after, 2)];
  const pending = reports.find(({ phase }) => phase !== 'ready');
  const [old, now] = pending ? [] : reports.map(({ report }) => report);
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
      {old && now && <StorageFigures before={before} after={after} old={old} now={now} />}
      {pending && <ReportProgress live={pending} />}
      <p>
        Adds {missingIn(before, after)}. Removes {missingIn(after, before)}.
      </p>
      {lostViews.length > 0 && <p>Removes the views that no longer apply: {joinNames(lostViews)}.</p>}
      {come.length > 0 && <FindingNames title="New findings" findings={come} />}
      <details>
        <summary className="min-h-6 cursor-pointer">All {changes.length} changes</summary>
        <ul className="flex flex-col gap-2">
          {changes.map((change) => (
            <ChangeItem key={change.elementId ?? change.name} change={change} />
          ))}
        </ul>
      </details>
      <p className="text-xs text-muted">Apply changes the open design. It does not move the data of running servers.</p>
    </div>
  );
}

/** The table of the document's chapter on options. */
const StorageFigures = memo(function StorageFigures({
  before,
  after,
  old,
  now,
}: Readonly<Record<'before' | 'after', Design> & Record<'old' | 'now', ResilienceReport>>) {
  const facts = [factsOf(engine, { design: before, report: old }), factsOf(engine, { design: after, report: now })];
  return (
    <DocumentBlock
      block={{ type: 'table', rows: [['Estimate or hardware', 'Before', 'After'], ...optionRows(optionsOf(facts))] }}
    />
  );
});

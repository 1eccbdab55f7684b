import { useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import type { Finding } from '#core/rules/rule.ts';
import { engine } from '#engine/engine.ts';
import { mistakesIn, type ConfigImport } from '#engine/importConfig.ts';
import { keptValuesOf } from '#engine/keptValues.ts';
import { formatSourceLocation } from '#formats/config/source.ts';
import type { ImportProblem } from '#import/draft.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { KeptValueList } from '../../components/KeptValueList.tsx';
import { currentDesign } from '../../state/store.ts';
import { listDifferences } from '../../state/jobs/listDifferences.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { formatTypes } from '../../ui/formatTypes.ts';
import { DiagramPreview } from '../diagram/DiagramPreview.tsx';
import { DifferenceList } from './DifferenceList.tsx';
import { MarkedLines } from './MarkedLines.tsx';
import { ProblemList } from './ProblemList.tsx';
import { ReplaceButton } from './ReplaceButton.tsx';

const MAX_SHOWN = 500;
/** The most elements for which a preview is shown. Checking and drawing more would delay the dialog by seconds. */
const MAX_PREVIEWED = 500;

/** Shows the diagram and the main findings of configuration files, and what was left out, before the import replaces the design. */
export function ConfigPreviewDialog({
  source,
  result,
  onClose,
}: {
  readonly source: string;
  readonly result: ConfigImport;
  readonly onClose: () => void;
}) {
  const { design, files, secrets, remarks, skipped, lines } = result;
  const [isComparing, setComparing] = useState(false);
  const kept = useMemo(() => keptValuesOf(design), [design]);
  const isSmall = Object.keys(design.elements).length <= MAX_PREVIEWED;
  return (
    <Dialog title={`Import ${source}`} wide onClose={onClose}>
      <div className="flex flex-col gap-3 text-sm">
        <p>
          Recognized as “{design.title}”: {formatTypes(Object.values(design.elements))}.
        </p>
        {isSmall && <DiagramPreview design={design} />}
        {isSmall ? (
          <MainFindings design={design} />
        ) : (
          <ReportPart title="Mistakes in the files" problems={mistakesIn(design)} isOpen isError />
        )}
        <ReportPart title="Left out or assumed" problems={remarks} isOpen />
        <MarkedLines lines={lines} />
        <ReportPart title="Secrets removed" problems={secrets} />
        {kept.length > 0 && (
          <details open>
            <summary className="cursor-pointer py-1 font-semibold">Free-text values kept ({kept.length})</summary>
            <p className="pb-1.5">No filter finds every secret. Check these values before you share the design.</p>
            <KeptValueList values={kept} />
          </details>
        )}
        <ReportPart title="Files skipped" problems={skipped} />
        <details>
          <summary className="cursor-pointer py-1 font-semibold">Files read ({files.length})</summary>
          <ul>
            {files.slice(0, MAX_SHOWN).map(({ name, formats }) => (
              <li key={name} className="break-words">
                <span className="font-mono text-xs">{name}</span>: {formats.join(', ')}
              </li>
            ))}
          </ul>
        </details>
        {isComparing && (
          <DifferenceList found={listDifferences(currentDesign(), { ...result, isConfig: true })} name="the files" />
        )}
        <p className="text-muted">Importing replaces the open design. Use Undo to restore it.</p>
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          {Object.keys(currentDesign().elements).length > 0 && (
            <Button onClick={() => setComparing(true)}>Compare with open design</Button>
          )}
          <ReplaceButton source={source} design={() => design} onClose={onClose} />
        </DialogActions>
      </div>
    </Dialog>
  );
}

function MainFindings({ design }: { readonly design: Design }) {
  const { findings } = engine.analyze(design);
  const problemsOf = (wanted: readonly Finding[]): readonly ImportProblem[] =>
    wanted.map(({ message, origin }) => ({ message, place: origin ? formatSourceLocation(origin) : '' }));
  const faults = problemsOf(findings.filter(({ isObserved }) => isObserved));
  const [errors, warnings] = (['error', 'warning'] as const).map((severity) =>
    problemsOf(findings.filter((finding) => finding.severity === severity && !finding.isObserved)),
  );
  return (
    <>
      {faults.length === 0 && errors?.length === 0 && warnings?.length === 0 && <p>No errors or warnings.</p>}
      <ReportPart title="Faults that the files show" problems={faults} isOpen isError />
      <ReportPart title="Errors" problems={errors ?? []} isOpen isError />
      <ReportPart title="Warnings" problems={warnings ?? []} isOpen />
      <ReportPart
        title="To do: values that the files do not specify"
        problems={findings.filter(isToDo).map(({ message }) => ({ message, place: '' }))}
      />
    </>
  );
}

function ReportPart({
  title,
  problems,
  isOpen = false,
  isError = false,
}: {
  readonly title: string;
  readonly problems: readonly ImportProblem[];
  readonly isOpen?: boolean;
  readonly isError?: boolean;
}) {
  if (problems.length === 0) return null;
  return (
    <details open={isOpen}>
      <summary className="cursor-pointer py-1 font-semibold">
        {title} ({problems.length > MAX_SHOWN ? `first ${MAX_SHOWN} of ` : ''}
        {problems.length})
      </summary>
      <ProblemList label={title} problems={problems.slice(0, MAX_SHOWN)} mild={!isError} />
    </details>
  );
}

import { Download, FolderOpen } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import type { LoadProblem } from '#core/model/integrity.ts';
import { asOwnLook, LOOK_TITLES, lookChoiceOf, simplestLook, type LookChoice, type OwnLook } from '#core/model/look.ts';
import { ownLookSchema } from '#core/model/lookSchema.ts';
import { printLook } from '#core/model/printLook.ts';
import { fail, type Result } from '#core/result.ts';
import { readLookText, type ReadLook } from '#import/look/readLookText.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { downloadFile } from '#platform/files.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { readDefaultLookText, saveDefaultLookText } from '#platform/persistence/defaultLookText.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { setLook } from '../../state/diagramStyle.ts';
import { currentDesign } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { HiddenFileInput } from '../../ui/HiddenFileInput.tsx';
import { testIds } from '../../ui/testIds.ts';
import { ProblemList } from '../import/ProblemList.tsx';
import { LabeledSelect } from '../inspector/LabeledSelect.tsx';
import { LookFields } from './LookFields.tsx';
import { LookPreview } from './LookPreview.tsx';

interface OpenedFile {
  readonly name: string;
  readonly read: Result<ReadLook, readonly LoadProblem[]>;
}

/** Edits the look of the design, or takes it from a file. Nothing changes before Apply. `given` is a look that was opened. */
export function LookDialog({
  given,
  onClose,
}: {
  readonly given: LookChoice | undefined;
  readonly onClose: () => void;
}) {
  const [design] = useState(currentDesign);
  // The draft holds what was typed, also if it is invalid.
  const [draft, setDraft] = useState(() => asOwnLook(given ?? lookChoiceOf(design)));
  const [keptText] = useState(readDefaultLookText);
  // Undo cannot restore the look of new designs, so only a click on its box changes it.
  const [keeps, setKeeps] = useState<boolean>();
  const [opened, setOpened] = useState<OpenedFile>();
  const input = useRef<HTMLInputElement>(null);
  const checked = useMemo(() => ownLookSchema.safeParse(asOwnLook(simplestLook(draft))), [draft]);
  const look = useMemo(() => checked.data && simplestLook(checked.data), [checked]);
  const isKept = look !== undefined && printLook(look) === keptText;
  const errors = new Map(checked.error?.issues.map(({ path, message }) => [path.join('.'), `${message}.`]));

  const open = async (file: File): Promise<void> => {
    const decoded = await decodeBlob(file);
    const read = decoded.ok
      ? await readLookText(decoded.value.text, draft.base, (dot) => layoutService.readDot(dot))
      : fail([{ place: '', message: decoded.error }]);
    setOpened({ name: file.name, read });
    if (read.ok) setDraft(asOwnLook(read.value.look));
  };
  const apply = (chosen: LookChoice): void => {
    if (keeps !== undefined && keeps !== isKept) saveDefaultLookText(keeps ? printLook(chosen) : '');
    onClose();
    setLook(chosen);
  };
  const reset = (): void => {
    setDraft({ base: draft.base });
    setOpened(undefined);
  };
  return (
    <Dialog title="Look" wide="table" isSteady onClose={onClose}>
      <div
        className="flex flex-col gap-4"
        onDrop={(event) => {
          const [file] = event.dataTransfer.files;
          if (!file) return;
          event.preventDefault();
          void open(file);
        }}
      >
        <div className="grid items-start gap-4 md:grid-cols-[minmax(0,28rem)_minmax(0,1fr)]">
          <div className="@container flex flex-col gap-3">
            <div className="flex flex-wrap gap-2">
              <Button data-autofocus onClick={() => input.current?.click()}>
                <FolderOpen aria-hidden="true" size={15} /> Take from a DOT or look file…
              </Button>
              <Button
                disabled={!look}
                onClick={() => look && downloadFile('look.json', printLook(look), 'application/json')}
              >
                <Download aria-hidden="true" size={15} /> Save look file
              </Button>
              <HiddenFileInput
                box={input}
                label="DOT or look file"
                mark={testIds.lookInput}
                onFile={(file) => void open(file)}
              />
            </div>
            <LabeledSelect
              label="Start from"
              value={draft.base}
              options={LOOK_TITLES}
              onChoose={(base: OwnLook['base']) => setDraft({ ...draft, base })}
            />
            <LookFields draft={draft} errors={errors} onChange={setDraft} />
          </div>
          <div className="flex flex-col gap-3 max-md:order-first md:sticky md:top-0">
            <LookPreview design={design} look={look} />
            <div role="status">{opened && <FileReport {...opened} />}</div>
          </div>
        </div>
        <DialogActions>
          <label className="mr-auto flex min-h-7 items-center gap-2 text-sm max-lg:min-h-9">
            <input
              type="checkbox"
              className="size-4 shrink-0 accent-accent"
              checked={keeps ?? isKept}
              onChange={({ target }) => setKeeps(target.checked)}
            />
            Use for new designs too
          </label>
          <Button disabled={typeof look === 'string'} onClick={reset}>
            Reset to {LOOK_TITLES[draft.base]}
          </Button>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="accent" disabled={!look} onClick={() => look && apply(look)}>
            Apply
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

function FileReport({ name, read }: OpenedFile) {
  if (!read.ok) {
    return (
      <>
        <h3 className="mb-1 text-sm font-semibold">Cannot read {name}</h3>
        <ProblemList problems={read.error} />
      </>
    );
  }
  const { taken, notTaken } = read.value;
  const lists = { [`Taken from ${name}`]: taken, 'Not taken': notTaken };
  return (
    <div
      role="region"
      aria-label="What was taken"
      tabIndex={0}
      className="grid max-h-[26vh] gap-x-4 overflow-y-auto sm:grid-cols-2"
    >
      {Object.entries(lists).map(
        ([title, lines]) =>
          lines.length > 0 && (
            <section key={title} className="min-w-0 break-words">
              <h3 className="text-sm font-semibold">{title}</h3>
              <ul className="list-disc pl-4 text-xs text-muted">
                {lines.map((line) => (
                  <li key={line}>{line}</li>
                ))}
              </ul>
            </section>
          ),
      )}
    </div>
  );
}

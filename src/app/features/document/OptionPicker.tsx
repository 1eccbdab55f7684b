import { useEffect, useMemo, useRef } from 'react';
import { shownTitle, type Design } from '#core/model/design.ts';
import { MAX_OPTIONS } from '#core/model/documentSettings.ts';
import { engine } from '#engine/editorEngine.ts';
import { readDesignInput } from '#import/readInput.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { newId } from '#platform/newId.ts';
import { readStoredText, savePreference } from '#platform/persistence/preferences.ts';
import { productionExamples } from '#templates/production/index.ts';
import { refreshDesignList, useDesignList } from '../../state/designList.ts';
import { notify, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { createStore } from '../../ui/createStore.ts';
import { HiddenFileInput } from '../../ui/HiddenFileInput.tsx';
import { testIds } from '../../ui/testIds.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { CheckRow } from './CheckRow.tsx';

/** A saved design by its id, or a template or a file with its design. */
export interface Choice {
  readonly id: string;
  readonly design?: Design;
}

const useDocumentOptions = createStore<Readonly<Record<string, readonly Choice[]>>>(() => ({}));
const keyOf = (designId: string): string => `quorate-options-${designId}`;

/** The options in the document of the open design, and a function that sets them. The browser remembers those that are saved designs. */
export function useDocumentChoices(): readonly [readonly Choice[], (choices: readonly Choice[]) => void] {
  const designId = useEditor((state) => state.designId);
  const stored = useMemo(() => (readStoredText(keyOf(designId))?.split(' ') ?? []).map((id) => ({ id })), [designId]);
  const choices = useDocumentOptions((all) => all[designId]) ?? stored;
  return [
    choices,
    (next) => {
      useDocumentOptions.setState({ [designId]: next });
      savePreference(keyOf(designId), next.flatMap(({ id, design }) => (design ? [] : id)).join(' '));
    },
  ];
}

/** The choices with their designs as they are now. A design that was deleted is left out. */
export function useChosen(choices: readonly Choice[]): readonly Required<Choice>[] {
  const listed = useDesignList((state) => state.listed);
  useEffect(() => void refreshDesignList(), []);
  return useMemo(
    () =>
      choices.flatMap(({ id, design = listed.find((saved) => saved.id === id)?.design }) =>
        design ? { id, design } : [],
      ),
    [choices, listed],
  );
}

/** Chooses the designs that are set beside the open one. */
export function OptionPicker({
  choices,
  onChange,
}: {
  readonly choices: readonly Choice[];
  readonly onChange: (choices: readonly Choice[]) => void;
}) {
  const openId = useEditor((state) => state.designId);
  const listed = useDesignList((state) => state.listed);
  const input = useRef<HTMLInputElement>(null);
  const chosen = choices.filter(({ id, design }) => design ?? listed.some((saved) => saved.id === id));
  const isFull = chosen.length >= MAX_OPTIONS;
  const templates = [...engine.templates, ...productionExamples];
  const add = (design: Design): void => onChange([...chosen, { id: newId('option'), design }]);
  const open = async (file: File): Promise<void> => {
    const decoded = await decodeBlob(file);
    if (!decoded.ok) return notify(`${file.name}: ${decoded.error}`, 'bad');
    const read = readDesignInput(decoded.value.text, engine.load, 'Open it in Quorate first.');
    if (read.ok) return add(read.value.design);
    notify([file.name, read.error[0]?.place, read.error[0]?.message].filter(Boolean).join(': '), 'bad');
  };
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1 text-sm text-muted">Compare with up to {MAX_OPTIONS} other designs</legend>
      <div className="max-h-36 overflow-y-auto pl-0.5">
        {[...chosen.filter(({ design }) => design), ...listed].map(({ id, design }) => {
          const isOn = chosen.some((one) => one.id === id);
          const others = chosen.filter((one) => one.id !== id);
          return (
            design &&
            id !== openId && (
              <CheckRow
                key={id}
                isOn={isOn}
                isFixed={isFull && !isOn}
                onChange={() => onChange(isOn ? others : [...others, { id }])}
              >
                {shownTitle(design)}
              </CheckRow>
            )
          );
        })}
      </div>
      <div className="mt-1 flex items-center gap-2">
        <select
          aria-label="Add a template"
          className={INPUT_CLASSES}
          value=""
          disabled={isFull}
          onChange={({ target }) => {
            const template = templates.find(({ id }) => id === target.value);
            if (template) add(engine.startFrom(template));
          }}
        >
          <option value="" disabled>
            Add a template
          </option>
          {templates.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
        <Button className="shrink-0" disabled={isFull} onClick={() => input.current?.click()}>
          Add a file…
        </Button>
        <HiddenFileInput
          box={input}
          label="Design file to compare with"
          mark={testIds.comparisonInput}
          onFile={(file) => void open(file)}
        />
      </div>
    </fieldset>
  );
}

import { useEffect, useState } from 'react';
import { shownTitle } from '#core/model/design.ts';
import { succeed } from '#core/result.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import type { ImportProblem } from '#import/draft.ts';
import { nameOfChosen } from '../../commands/readGivenFiles.ts';
import { refreshDesignList, useDesignList } from '../../state/designList.ts';
import { useEditor } from '../../state/store.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { formatDateTime } from '../saved-designs/formatDateTime.ts';
import { useVersions } from '../saved-designs/useVersions.ts';
import { FileChoosers } from './FileChoosers.tsx';
import { ProblemList } from './ProblemList.tsx';
import { readDiffInput, readVersion, type ReadInput } from './readDiffInput.ts';

/** A design or configuration other than the open design. */
export interface PickedDesign extends DiffInput {
  /** What a sentence calls it. */
  readonly name: string;
}

interface Choice {
  readonly key: string;
  readonly label: string;
  readonly name: string;
  readonly read: () => ReadInput;
}

/** Picks files, a saved version of the open design, or another saved design. What cannot be read is reported here, and picks nothing. */
export function DesignPicker({ onPick }: { readonly onPick: (picked: PickedDesign | undefined) => void }) {
  const openId = useEditor((state) => state.designId);
  const { listed, state } = useDesignList();
  const [versions] = useVersions();
  const [last, setLast] = useState<{ readonly key: string; readonly problems: readonly ImportProblem[] }>();
  useEffect(() => void refreshDesignList(), []);
  const groups: Readonly<Record<string, readonly Choice[]>> = {
    'Versions of this design': (typeof versions === 'string' ? [] : versions).map(({ at, label, name, text }) => ({
      key: `version ${at}`,
      label: `${name ?? label} (${formatDateTime(at)})`,
      name: `the version of ${formatDateTime(at)}`,
      read: () => readVersion(text),
    })),
    'Other designs in this browser': listed.flatMap(({ id, design }): Choice[] => {
      if (!design || id === openId) return [];
      const name = shownTitle(design);
      return [{ key: `design ${id}`, label: name, name, read: () => succeed({ design, isConfig: false }) }];
    }),
  };
  const pick = (key: string, name: string, read: ReadInput): void => {
    setLast({ key, problems: read.ok ? [] : read.error });
    onPick(read.ok ? { ...read.value, name } : undefined);
  };
  const choose = (key: string): void => {
    const choice = Object.values(groups)
      .flat()
      .find((one) => one.key === key);
    if (choice) pick(key, choice.name, choice.read());
  };
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <FileChoosers
          onChoose={(files) => void readDiffInput(files).then((read) => pick('', nameOfChosen(files), read))}
        />
        <select
          aria-label="Saved version or design"
          className={`${INPUT_CLASSES} min-w-0 flex-1 basis-64`}
          value={last?.key ?? ''}
          onChange={(event) => choose(event.target.value)}
        >
          <option value="" disabled>
            {versions === 'failed' || state === 'failed'
              ? 'Cannot read browser storage'
              : 'Choose a saved version or design'}
          </option>
          {Object.entries(groups).map(
            ([label, choices]) =>
              choices.length > 0 && (
                <optgroup key={label} label={label}>
                  {choices.map((choice) => (
                    <option key={choice.key} value={choice.key}>
                      {choice.label}
                    </option>
                  ))}
                </optgroup>
              ),
          )}
        </select>
      </div>
      {last && last.problems.length > 0 && <ProblemList problems={last.problems} />}
    </>
  );
}

import { useId } from 'react';
import type { SavedVersion } from '#platform/persistence/versions.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { formatDateTime } from '../saved-designs/formatDateTime.ts';

/** Where a plan starts: at the saved version of that time, or at files that the user chooses. */
export type CurrentChoice = number | 'files';

export function CurrentSelect({
  versions,
  choice,
  onChoose,
}: {
  readonly versions: readonly SavedVersion[];
  readonly choice: CurrentChoice | undefined;
  readonly onChoose: (choice: CurrentChoice) => void;
}) {
  const id = useId();
  return (
    <div className="flex max-w-xl flex-wrap items-center gap-x-3 gap-y-1">
      <label htmlFor={id} className="text-muted">
        Current state
      </label>
      <select
        id={id}
        data-autofocus
        className={`${INPUT_CLASSES} flex-1 basis-64`}
        value={choice ?? ''}
        onChange={({ target: { value } }) => onChoose(value === 'files' ? value : Number(value))}
      >
        {choice === undefined && <option value="">Not selected</option>}
        {versions.map(({ at, label, name }) => (
          <option key={at} value={at}>
            {name ?? label} ({formatDateTime(at)})
          </option>
        ))}
        <option value="files">Configuration files or a design file</option>
      </select>
    </div>
  );
}

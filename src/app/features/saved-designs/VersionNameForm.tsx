import { useId, useState } from 'react';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { stripBidiControls } from '#core/model/stripBidiControls.ts';
import { MAX_VERSIONS, nameVersion, type SavedVersion } from '#platform/persistence/versions.ts';
import { notify, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

/** Saves a version of the open design under a name, or changes or removes its name. */
export function VersionNameForm({
  version,
  onSaved,
}: {
  readonly version: SavedVersion;
  readonly onSaved: () => void;
}) {
  const id = useId();
  const [typed, setTyped] = useState(version.name ?? '');
  const name = stripBidiControls(typed).trim();
  const save = async (): Promise<void> => {
    if (name === '' && version.name === undefined) return notify('Enter a name for the version.', 'bad');
    try {
      await nameVersion(useEditor.getState().designId, version, name);
      notify(name === '' ? 'Removed the name of the version.' : `Saved the version “${name}”.`);
      onSaved();
    } catch {
      notify('Could not write to browser storage.', 'bad');
    }
  };
  return (
    <form
      className="flex flex-col gap-1 text-sm"
      onSubmit={(event) => {
        event.preventDefault();
        void save();
      }}
    >
      <label htmlFor={id} className="font-medium">
        Version name
      </label>
      <div className="flex gap-2">
        <input
          id={id}
          aria-describedby={`${id}-help`}
          value={typed}
          maxLength={MAX_NAME_LENGTH}
          autoComplete="off"
          onChange={(event) => setTyped(event.target.value)}
          className={INPUT_CLASSES}
        />
        <Button type="submit" className="shrink-0">
          {name === '' && version.name !== undefined ? 'Remove name' : 'Save version'}
        </Button>
      </div>
      <p id={`${id}-help`} className="text-xs text-muted">
        A named version never expires. Of the others, the last {MAX_VERSIONS} are retained.
      </p>
    </form>
  );
}

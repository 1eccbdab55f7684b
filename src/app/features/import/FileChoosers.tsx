import { FileUp, FolderOpen } from 'lucide-react';
import { useRef, type ChangeEvent } from 'react';
import { Button } from '../../ui/Button.tsx';

/** Buttons that let the user choose several files, or a folder. */
export function FileChoosers({
  hasFocus = true,
  onChoose,
  onPickFiles,
}: {
  readonly hasFocus?: boolean;
  readonly onChoose: (files: readonly File[]) => void;
  /** Replaces the file dialog of the first button. */
  readonly onPickFiles?: (() => void) | undefined;
}) {
  const [files, folder] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const onChange = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const chosen = [...(target.files ?? [])];
    // Reset the input, so that the same files can be chosen again after they change on disk.
    target.value = '';
    if (chosen.length > 0) onChoose(chosen);
  };
  return (
    <div className="flex flex-wrap gap-2">
      <Button
        look="accent"
        data-autofocus={hasFocus || undefined}
        onClick={onPickFiles ?? (() => files.current?.click())}
      >
        <FileUp aria-hidden="true" size={15} /> Choose files
      </Button>
      <Button onClick={() => folder.current?.click()}>
        <FolderOpen aria-hidden="true" size={15} /> Choose a folder
      </Button>
      <input ref={files} type="file" hidden multiple aria-label="Files" onChange={onChange} />
      <input ref={folder} type="file" hidden aria-label="Folder" {...{ webkitdirectory: '' }} onChange={onChange} />
    </div>
  );
}

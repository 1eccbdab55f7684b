import { HiddenFileInput } from '../../ui/HiddenFileInput.tsx';
import { testIds } from '../../ui/testIds.ts';
import { openFiles, registerFileInput } from './filePicker.ts';

/** The hidden file input for "Open a file". */
export function FileInput() {
  return (
    <HiddenFileInput
      box={registerFileInput}
      label="Design or DOT file"
      mark={testIds.fileInput}
      multiple
      onFile={(...files) => openFiles(files)}
    />
  );
}

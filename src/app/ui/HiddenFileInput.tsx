import type { Ref } from 'react';

interface Properties {
  readonly box: Ref<HTMLInputElement>;
  readonly label: string;
  readonly mark: string;
  /** The comma-separated extensions and MIME types that the file dialog offers. By default, all files. */
  readonly accept?: string;
  readonly multiple?: boolean;
  readonly onFile: (file: File, ...others: File[]) => void;
}

/** An invisible input that opens the browser's file dialog when it is clicked. */
export function HiddenFileInput({ box, label, mark, accept, multiple, onFile }: Properties) {
  return (
    <input
      ref={box}
      type="file"
      hidden
      aria-label={label}
      data-test={mark}
      accept={accept}
      multiple={multiple}
      onChange={(event) => {
        const [file, ...others] = event.target.files ?? [];
        // The same file may be opened again after a change on disk.
        event.target.value = '';
        if (file) onFile(file, ...others);
      }}
    />
  );
}

import type { Design } from '#core/model/design.ts';
import { createStore } from '../ui/createStore.ts';

/** A file that a design was saved to, and the design that it contains. */
export interface FileOnDisk {
  readonly handle: FileSystemFileHandle;
  readonly design: Design;
  /** The text of the file when it was last read or written here. */
  readonly text: string;
}

/** The files that designs were saved to since the page was opened, by design id. */
export const useFiles = createStore<{ readonly files: ReadonlyMap<string, FileOnDisk> }>(() => ({ files: new Map() }));

export function fileOf(designId: string): FileOnDisk | undefined {
  return useFiles.getState().files.get(designId);
}

/** Sets the file that a design is saved to. With undefined, the next save asks for one. */
export function rememberFile(designId: string, file: FileOnDisk | undefined): void {
  const others = [...useFiles.getState().files].filter(([id]) => id !== designId);
  useFiles.setState({ files: new Map(file ? [...others, [designId, file]] : others) });
}

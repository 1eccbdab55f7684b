import { canOpenFiles, chooseFilesToOpen } from '#platform/fileHandles.ts';
import { openConfigFiles } from './openConfigFiles.ts';
import { openFileLazily } from './openFileLazily.ts';

/** The page's hidden file input, which is needed to open the browser's file dialog. */
let box: HTMLInputElement | null = null;

/** Called by the file input when it mounts. */
export function registerFileInput(element: HTMLInputElement | null): void {
  box = element;
}

/** Opens the browser's file dialog. It prefers the File System Access API, whose files can be saved to and reopened. */
export function openFilePicker(): void {
  if (!canOpenFiles()) box?.click();
  else
    chooseFilesToOpen().then(
      async (handles) => openFiles(await Promise.all(handles.map((handle) => handle.getFile())), handles[0]),
      () => box?.click(),
    );
}

/** Opens one file by its content, and several as the configuration of a cluster. `handle` belongs to the first. */
export function openFiles(files: readonly File[], handle?: FileSystemFileHandle): void {
  if (files.length > 1) void openConfigFiles(files);
  else if (files[0]) openFileLazily(files[0], handle);
}

interface PickerOptions {
  readonly suggestedName?: string;
  readonly types: readonly { readonly description: string; readonly accept: Readonly<Record<string, string[]>> }[];
}

declare global {
  interface Window {
    /** Only in some browsers, and in pages from a secure origin (WICG, File System Access). */
    readonly showSaveFilePicker?: (options: PickerOptions) => Promise<FileSystemFileHandle>;
    readonly showOpenFilePicker?: (options: { readonly multiple: boolean }) => Promise<readonly FileSystemFileHandle[]>;
  }
  interface FileSystemHandle {
    requestPermission?(wanted: { readonly mode: 'read' }): Promise<PermissionState>;
  }
  interface DataTransferItem {
    getAsFileSystemHandle?(): Promise<FileSystemHandle | null>;
  }
}

/** True if the browser can pick a file that the page may write to repeatedly. */
export function canWriteFiles(): boolean {
  return window.showSaveFilePicker !== undefined;
}

/** Asks the user for a file to save to. Undefined if the dialog was canceled. */
export async function chooseFileToSave(suggestedName: string): Promise<FileSystemFileHandle | undefined> {
  return unlessPutAside(async () =>
    window.showSaveFilePicker?.({
      suggestedName,
      types: [{ description: 'Quorate design', accept: { 'application/json': ['.json'] } }],
    }),
  );
}

/** True if the browser lets the user choose a file that the page may read again later. */
export function canOpenFiles(): boolean {
  return window.showOpenFilePicker !== undefined;
}

/** Asks the user for files to open. Empty if the dialog was canceled. */
export async function chooseFilesToOpen(): Promise<readonly FileSystemFileHandle[]> {
  return (await unlessPutAside(async () => window.showOpenFilePicker?.({ multiple: true }))) ?? [];
}

/**
 * Reads a file through a handle from an earlier visit. The browser may ask for permission; undefined if it is denied.
 * @throws if the file no longer exists or cannot be read.
 */
export async function reopenFile(handle: FileSystemFileHandle): Promise<File | undefined> {
  if ((await handle.requestPermission?.({ mode: 'read' })) === 'denied') return undefined;
  return handle.getFile();
}

/** The handle of a dropped file, if the browser provides handles. Must be called during the drop event. */
export function handleOfDrop(item: DataTransferItem | undefined): Promise<FileSystemFileHandle | undefined> {
  const asked = item?.getAsFileSystemHandle?.() ?? Promise.resolve(null);
  return asked.then(
    // On a page without TLS, there is no handle, and the class is not defined.
    (handle) => (handle && handle instanceof FileSystemFileHandle ? handle : undefined),
    () => undefined,
  );
}

async function unlessPutAside<T>(ask: () => Promise<T>): Promise<T | undefined> {
  try {
    return await ask();
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') return undefined;
    throw error;
  }
}

/**
 * Replaces the file's content. The browser writes a temporary file and swaps it in, so a failure leaves the old content intact.
 * @throws if access is denied or the disk is full.
 */
export async function writeToFile(file: FileSystemFileHandle, text: string): Promise<void> {
  const stream = await file.createWritable();
  try {
    await stream.write(text);
  } catch (error) {
    await stream.abort();
    throw error;
  }
  await stream.close();
}

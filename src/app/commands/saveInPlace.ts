import { printDesign } from '#core/model/printDesign.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { canWriteFiles, chooseFileToSave, writeToFile } from '#platform/fileHandles.ts';
import { saveRecent } from '#platform/persistence/recentFiles.ts';
import { fileOf, rememberFile, type FileOnDisk } from '../state/fileOnDisk.ts';
import { rememberSave } from '../state/lastSave.ts';
import { saveAsVersion } from '../state/saving.ts';
import { openDialog } from '../state/shellState.ts';
import { currentDesign, notify, useEditor } from '../state/store.ts';
import { saveDesignFile } from './saveDesignFile.ts';
import { withSchemaLink } from './schemaLink.ts';

/**
 * Saves to the design's file, and asks for one the first time. If the file has changed on disk, it asks first. Browsers without
 * the File System Access API download it.
 */
export async function saveInPlace(): Promise<void> {
  const { designId } = useEditor.getState();
  const file = fileOf(designId);
  const isChanged = file !== undefined && canWriteFiles() && (await hasChanged(file));
  // Another design must not be written to this file.
  if (useEditor.getState().designId !== designId) return;
  if (isChanged) openDialog({ name: 'file-changed', handle: file.handle });
  else await saveInto(file?.handle);
}

/** Saves to another file, which becomes the design's file. */
export async function saveAs(): Promise<void> {
  await saveInto(undefined);
}

/** Overwrites a file with the open design, or asks for one. */
export async function saveInto(known: FileSystemFileHandle | undefined): Promise<void> {
  void saveAsVersion();
  if (!canWriteFiles()) return saveDesignFile();
  const { designId } = useEditor.getState();
  const design = currentDesign();
  try {
    const handle = known ?? (await chooseFileToSave(`${downloadStem(design.title)}.quorate.json`));
    if (!handle) return;
    const text = printDesign(withSchemaLink(design));
    await writeToFile(handle, text);
    rememberFile(designId, { handle, design, text });
    void saveRecent(handle);
    if (useEditor.getState().designId === designId) rememberSave(design, `${handle.name} was saved`);
    notify(`Saved to ${handle.name}.`);
  } catch {
    const name = known?.name ?? 'the file';
    notify(`Could not write ${name}. The file is unchanged. Use “Save as…” to choose another location.`, 'bad');
  }
}

/** Compares the content, because a checkout also touches files that it leaves as they were. */
async function hasChanged({ handle, text }: FileOnDisk): Promise<boolean> {
  try {
    const decoded = await decodeBlob(await handle.getFile());
    return !decoded.ok || ![text, printDesign(withSchemaLink(currentDesign()))].includes(decoded.value.text);
  } catch (error) {
    // A deleted file has nothing to lose. Of an unreadable one, nothing is known.
    return !(error instanceof DOMException && error.name === 'NotFoundError');
  }
}

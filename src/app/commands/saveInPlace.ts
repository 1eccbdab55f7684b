import { printDesign } from '#core/model/printDesign.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { canWriteFiles, chooseFileToSave, writeToFile } from '#platform/fileHandles.ts';
import { saveRecent } from '#platform/persistence/recentFiles.ts';
import { fileOf, rememberFile } from '../state/fileOnDisk.ts';
import { rememberSave } from '../state/lastSave.ts';
import { currentDesign, notify, useEditor } from '../state/store.ts';
import { saveDesignFile } from './saveDesignFile.ts';
import { withSchemaLink } from './schemaLink.ts';

/** Saves to the design's file, and asks for one the first time. Browsers without the File System Access API download it. */
export async function saveInPlace(): Promise<void> {
  await saveInto(fileOf(useEditor.getState().designId)?.handle);
}

/** Saves to another file, which becomes the design's file. */
export async function saveAs(): Promise<void> {
  await saveInto(undefined);
}

async function saveInto(known: FileSystemFileHandle | undefined): Promise<void> {
  if (!canWriteFiles()) return saveDesignFile();
  const { designId } = useEditor.getState();
  const design = currentDesign();
  try {
    const handle = known ?? (await chooseFileToSave(`${downloadStem(design.title)}.quorate.json`));
    if (!handle) return;
    await writeToFile(handle, printDesign(withSchemaLink(design)));
    rememberFile(designId, { handle, design });
    void saveRecent(handle);
    if (useEditor.getState().designId === designId) rememberSave(design, `${handle.name} was saved`);
    notify(`Saved to ${handle.name}.`);
  } catch {
    const name = known?.name ?? 'the file';
    notify(`Could not write ${name}. The file is unchanged. Use “Save as…” to choose another location.`, 'bad');
  }
}

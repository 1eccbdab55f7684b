import { areConfigFiles } from '#platform/decodeConfigFiles.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { saveRecent } from '#platform/persistence/recentFiles.ts';
import { openHostFile } from '../../commands/openHostFile.ts';
import { openText } from '../../commands/openText.ts';
import { readGivenFiles } from '../../commands/readGivenFiles.ts';
import { rememberFile } from '../../state/fileOnDisk.ts';
import { openDialog } from '../../state/shellState.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { openConfigFiles } from './openConfigFiles.ts';

const BACKUP = /^\s*\{\s*"format"\s*:\s*"quorate-backup"/;

/**
 * Opens a chosen or dropped file, or restores it if it is a backup. On an error, it shows the reason and keeps the open design. A design file with a handle becomes
 * the save target and is added to the recent files.
 */
export async function openFile(file: File, handle?: FileSystemFileHandle): Promise<void> {
  const decoded = await decodeBlob(file);
  if (!decoded.ok) {
    // The file may be an archive or a workbook, or have text in another encoding.
    const files = await readGivenFiles([file]);
    if (files.ok && (await openHostFile(files.value))) return;
    if (files.ok && areConfigFiles(files.value)) return openConfigFiles([file]);
    openDialog({
      name: 'problems',
      title: `Cannot open ${file.name}`,
      problems: [{ place: '', message: decoded.error }],
    });
    return;
  }
  if (BACKUP.test(decoded.value.text))
    return (await import('../saved-designs/backUp.ts')).restoreBackup(decoded.value.text, file.name);
  const opened = await openText(decoded.value.text, file.name);
  if (!handle || opened === undefined) return;
  // An image can embed a design, but must not become the save target: saving would overwrite the image.
  const isDesignFile = opened === 'json' && decoded.value.encoding !== 'png';
  if (isDesignFile)
    rememberFile(useEditor.getState().designId, { handle, design: currentDesign(), text: decoded.value.text });
  await saveRecent(handle);
}

import { shownTitle } from '#core/model/design.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/editorEngine.ts';
import { MAX_FILE_BYTES } from '#import/limits.ts';
import { downloadFile } from '#platform/files.ts';
import { newId } from '#platform/newId.ts';
import { writeSaved } from '#platform/persistence/savedStore.ts';
import { listVersions, mergeVersions } from '#platform/persistence/versions.ts';
import { readDesigns, refreshDesignList } from '../../state/designList.ts';
import { pendingWrites } from '../../state/pendingWrites.ts';
import { openDialog, showStart } from '../../state/shellState.ts';
import { currentDesign, notify } from '../../state/store.ts';
import { serializeBackup, readBackup, type BackupEntry } from './backupFile.ts';

/** Downloads all designs outside the trash, with their earlier versions, as one file. */
export async function backUpEverything(): Promise<void> {
  try {
    const kept = await readDesigns();
    const newer = [...pendingWrites].map(([id, design]) => ({
      id,
      title: shownTitle(design),
      text: printDesign(design),
      at: Date.now(),
    }));
    const all = [...newer, ...kept.filter(({ id }) => !pendingWrites.has(id))];
    const designs = await Promise.all(
      all.map(async ({ id, title, text, at }) => ({ title, text, at, versions: await listVersions(id) })),
    );
    const file = serializeBackup(designs, MAX_FILE_BYTES);
    if (file === undefined) {
      notify('The designs are too large for one backup file. Save them individually.', 'bad');
      return;
    }
    const name = `quorate-backup-${new Date().toISOString().slice(0, 10)}.json`;
    downloadFile(name, file, 'application/json');
    notify(`Saved ${name} (${countOf(designs.length)}).`);
  } catch {
    notify('Cannot read browser storage.', 'bad');
  }
}

/** Adds the designs of a backup to the saved ones, without overwriting any. One that is already there gets the named versions that it lacks. */
export async function restoreBackup(backup: string, source: string): Promise<void> {
  const refuse = (problems: readonly LoadProblem[]): void =>
    openDialog({ name: 'problems', title: `Cannot restore ${source}`, problems });
  const read = readBackup(backup);
  if (!read.ok) {
    refuse([{ place: '', message: read.error }]);
    return;
  }
  try {
    const here = new Map((await readDesigns()).map(({ text, id }) => [text, id]));
    const wanted = read.value.filter((design) => !here.has(design.text));
    const broken = wanted.filter((design) => !engine.load(design.text).ok);
    const good = wanted.filter((design) => !broken.includes(design));
    for (const design of good) await addDesign(design);
    for (const { text, versions } of read.value) {
      const id = here.get(text);
      if (id !== undefined)
        await addVersions(
          id,
          versions.filter(({ name }) => name !== undefined),
        );
    }
    await refreshDesignList();
    showStart(currentDesign().elements);
    notify(`Restored: ${countOf(good.length)}. Already present: ${read.value.length - wanted.length}.`);
    if (broken.length > 0) {
      refuse(broken.map(({ title }) => ({ place: title, message: 'This design is damaged and was skipped.' })));
    }
  } catch {
    notify('Some designs could not be written to browser storage. Free up space and restore the file again.', 'bad');
  }
}

async function addDesign({ title, text, at, versions }: BackupEntry): Promise<void> {
  const id = newId('design');
  // The backup's timestamps may be in the future if the clock of the machine that wrote it was ahead.
  await writeSaved({ id, title, text, at: Math.min(at, Date.now()) }, 0);
  await addVersions(id, versions);
}

function addVersions(id: string, newestFirst: BackupEntry['versions']): Promise<void> {
  const now = Date.now();
  return mergeVersions(id, newestFirst.map((version) => ({ ...version, at: Math.min(version.at, now) })).toReversed());
}

function countOf(designs: number): string {
  return designs === 1 ? '1 design' : `${designs} designs`;
}

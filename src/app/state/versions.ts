import { readStored } from '#platform/persistence/savedStore.ts';
import {
  addVersion,
  IMPORTED_LABEL,
  listVersions,
  mergeVersions,
  type SavedVersion,
} from '#platform/persistence/versions.ts';

/** The time between two versions while the user works. A state that lasts as long becomes a version too. */
export const VERSION_GAP_MS = 60_000;

/** The label of a version whose edit this page has not seen. */
export const OPENED = 'When opened';

/** Saves a version of a design: at most one per minute, or at once if the design is about to be replaced. */
export function saveVersion(id: string, version: SavedVersion, when: 'each minute' | 'at once'): Promise<void> {
  // Errors are ignored: the autosave is what matters, and it reports full storage itself.
  return addVersion(id, version, when === 'at once' ? 0 : VERSION_GAP_MS).catch(() => undefined);
}

/** Makes the state in the database a version, unless it is one already. */
export async function saveStoredAsVersion(id: string, label = OPENED): Promise<void> {
  const stored = await readStored(id).catch(() => undefined);
  if (stored) await saveVersion(id, { text: stored.text, at: stored.at, label }, 'at once');
}

/** Gives the copy of a design the versions that a plan can start from: the imported state, and the named ones. */
export async function copyLastingVersions(originalId: string, copyId: string): Promise<void> {
  const versions = await listVersions(originalId).catch(() => []);
  const lasting = versions.filter(({ label, name }) => label === IMPORTED_LABEL || name !== undefined);
  if (lasting.length > 0) await mergeVersions(copyId, lasting.toReversed()).catch(() => undefined);
}

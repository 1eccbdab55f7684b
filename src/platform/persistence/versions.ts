import { readRecord } from '../readRecord.ts';
import { savedDatabase, TABLES } from './database.ts';

/** An earlier version of a design. */
export interface SavedVersion {
  readonly text: string;
  /** When it was saved, in milliseconds since 1970. */
  readonly at: number;
  /** The edit that produced this version: "Add data disk to bob". */
  readonly label: string;
}

/** The most versions kept for each design. */
export const MAX_VERSIONS = 30;

/** The label of the version that holds a design as it was imported from configuration. A change plan starts from it. */
export const IMPORTED_LABEL = 'As imported';

/** The versions of a design, newest first, without damaged records. Throws if the browser refuses storage. */
export async function listVersions(id: string): Promise<SavedVersion[]> {
  const values: unknown[] = await (await savedDatabase()).getAll(TABLES.versions, versionsOf(id));
  return values.flatMap((value) => asVersion(value) ?? []).toReversed();
}

/**
 * Saves a version, unless the newest version is identical or less than `gapMs` old. Keeps at most `MAX_VERSIONS`. An imported
 * version is always saved, and only a later import lets it expire. Throws if storage is denied or full.
 */
export async function addVersion(id: string, added: SavedVersion, gapMs: number): Promise<void> {
  const transaction = (await savedDatabase()).transaction(TABLES.versions, 'readwrite');
  const { store } = transaction;
  // After the clock was set back, some versions are dated in the future. They must not hold up new ones.
  const newest = asVersion((await store.openCursor(versionsOf(id, added.at), 'prev'))?.value);
  const isImport = added.label === IMPORTED_LABEL;
  if (isImport) {
    for (const earlier of (await store.getAll(versionsOf(id))).map(asVersion))
      if (earlier?.label === IMPORTED_LABEL) await store.put({ ...earlier, label: 'Earlier import' }, [id, earlier.at]);
  }
  if (isImport || !newest || (newest.text !== added.text && added.at - newest.at >= gapMs)) {
    await store.put(added, [id, added.at]);
    const keys = await store.getAllKeys(versionsOf(id));
    let excess = keys.length - MAX_VERSIONS;
    for (const key of keys) {
      if (excess <= 0) break;
      const version = asVersion(await store.get(key));
      if (version?.label === IMPORTED_LABEL || version?.at === added.at) continue;
      await store.delete(key);
      excess -= 1;
    }
  }
  await transaction.done;
}

/** Deletes the versions and baselines of designs that no longer exist in this browser. Throws if the browser refuses storage. */
export async function dropOrphans(): Promise<void> {
  const transaction = (await savedDatabase()).transaction(Object.values(TABLES), 'readwrite');
  const ids = new Set(await transaction.objectStore(TABLES.kept).getAllKeys());
  const [bases, versions] = [transaction.objectStore(TABLES.bases), transaction.objectStore(TABLES.versions)];
  const lost = (await bases.getAllKeys()).filter((id) => !ids.has(id));
  const old = (await versions.getAllKeys()).filter((key) => !Array.isArray(key) || !key[0] || !ids.has(key[0]));
  await Promise.all([...lost.map((id) => bases.delete(id)), ...old.map((key) => versions.delete(key))]);
  await transaction.done;
}

function versionsOf(id: string, until = Number.POSITIVE_INFINITY): IDBKeyRange {
  return IDBKeyRange.bound([id, 0], [id, until]);
}

function asVersion(value: unknown): SavedVersion | undefined {
  return readRecord(value, { text: 'string', at: 'number', label: 'string' });
}

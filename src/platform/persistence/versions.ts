import type { IDBPObjectStore } from 'idb';
import { readRecord } from '../readRecord.ts';
import { savedDatabase, TABLES } from './database.ts';
import { allParked } from './parked.ts';

/** An earlier version of a design. */
export interface SavedVersion {
  readonly text: string;
  /** When it was saved, in milliseconds since 1970. */
  readonly at: number;
  /** The edit that produced this version: "Add data disk to bob". */
  readonly label: string;
  /** The name that the user gave it. A named version never expires. */
  readonly name?: string | undefined;
}

type VersionStore = IDBPObjectStore<unknown, [typeof TABLES.versions], typeof TABLES.versions, 'readwrite'>;

/** The most unnamed versions kept for each design. */
export const MAX_VERSIONS = 30;

/** The label of the version that holds a design as it was imported from configuration. A change plan starts from it. */
export const IMPORTED_LABEL = 'As imported';

/** The versions of a design, newest first, without damaged records. Throws if the browser refuses storage. */
export async function listVersions(id: string): Promise<SavedVersion[]> {
  const values: unknown[] = await (await savedDatabase()).getAll(TABLES.versions, versionsOf(id));
  return values.flatMap((value) => asVersion(value) ?? []).toReversed();
}

/**
 * Saves a version, unless the newest version is identical or less than `gapMs` old. An imported version is always saved, and only
 * a later import lets it expire. Throws if storage is denied or full.
 */
export function addVersion(id: string, added: SavedVersion, gapMs: number): Promise<void> {
  return changeVersions(async (store) => {
    // After the clock was set back, some versions are dated in the future. They must not hold up new ones.
    const newest = asVersion((await store.openCursor(versionsOf(id, added.at), 'prev'))?.value);
    if (added.label === IMPORTED_LABEL) {
      for (const earlier of (await store.getAll(versionsOf(id))).map(asVersion))
        if (earlier?.label === IMPORTED_LABEL)
          await store.put({ ...earlier, label: 'Earlier import' }, [id, earlier.at]);
    } else if (newest && (newest.text === added.text || added.at - newest.at < gapMs)) return;
    await insert(store, id, [added]);
  });
}

/** Adds the versions from a backup, oldest first, that the design lacks. Throws if storage is denied or full. */
export function mergeVersions(id: string, added: readonly SavedVersion[]): Promise<void> {
  return changeVersions((store) => insert(store, id, added));
}

/** Names a version. With an empty name, it can expire again. Throws if storage is denied or full. */
export function nameVersion(id: string, { text, at, label }: SavedVersion, name: string): Promise<void> {
  return changeVersions(async (store) => {
    await store.put({ text, at, label, ...(name !== '' && { name }) }, [id, at]);
  });
}

async function changeVersions(change: (store: VersionStore) => Promise<void>): Promise<void> {
  const transaction = (await savedDatabase()).transaction(TABLES.versions, 'readwrite');
  await Promise.all([change(transaction.store), transaction.done]);
}

/** Adds versions without overwriting any, and deletes the oldest unnamed ones beyond `MAX_VERSIONS`. */
async function insert(store: VersionStore, id: string, added: readonly SavedVersion[]): Promise<void> {
  const stored = (await store.getAll(versionsOf(id))).flatMap((value) => asVersion(value) ?? []);
  const byTime = new Map(stored.map((version) => [version.at, version]));
  let at = -1;
  for (const version of added) {
    const { text, name } = version;
    if (name !== undefined && stored.some((one) => one.text === text && one.name === name)) continue;
    const isSame = (one: SavedVersion): boolean => one.text === text && (name === undefined || one.name === undefined);
    // The time is the key, so a version whose millisecond is taken moves to the next one.
    at = Math.max(at + 1, version.at);
    let taken = byTime.get(at);
    while (taken && !isSame(taken)) taken = byTime.get((at += 1));
    const placed = { ...taken, ...version, at };
    byTime.set(at, placed);
    await store.put(placed, [id, at]);
  }
  const unnamed = [...byTime.values()].filter(({ name }) => name === undefined).toSorted((a, b) => a.at - b.at);
  const expirable = unnamed.filter((version) => version.label !== IMPORTED_LABEL && version.at !== at);
  for (const old of expirable.slice(0, Math.max(0, unnamed.length - MAX_VERSIONS))) await store.delete([id, old.at]);
}

/** Deletes the versions and baselines of designs that no longer exist in this browser. Throws if the browser refuses storage. */
export async function dropOrphans(): Promise<void> {
  const transaction = (await savedDatabase()).transaction(Object.values(TABLES), 'readwrite');
  const ids = new Set([
    ...allParked().map(({ id }) => id),
    ...(await transaction.objectStore(TABLES.kept).getAllKeys()),
  ]);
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
  const version = readRecord(value, { text: 'string', at: 'number', label: 'string' });
  return version && { ...version, ...readRecord(value, { name: 'string' }) };
}

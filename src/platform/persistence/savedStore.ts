import { savedDatabase, TABLES } from './database.ts';
import { dropParked, parkedIds, readParked } from './parked.ts';
import { asSavedBaseline, asSaved, type SavedBase, type SavedDesign } from './savedDesign.ts';

/** The result of a write: the stored copy, or undefined if another tab had written a newer revision. */
export type WriteResult = SavedDesign | undefined;

/** A saved copy. `isParked` is true if it exists only in local storage. */
export interface SavedRecord {
  readonly state: 'kept';
  readonly design: SavedDesign;
  readonly isParked: boolean;
}

/** The result of a lookup: a saved copy, a damaged record, or nothing. */
export type LookupResult =
  | SavedRecord
  | { readonly state: 'broken'; readonly text: string }
  | { readonly state: 'none' };

/**
 * The newest copy of a design, from the database or from the backup that a closing page saves in local storage.
 * @throws if storage is refused.
 */
export async function readSaved(id: string): Promise<LookupResult> {
  const parked = readParked(id);
  const value: unknown = await (await savedDatabase()).get(TABLES.kept, id);
  const stored = asSaved(value);
  // Compare revisions and not times, because the clock can be set back.
  if (parked && parked.revision > (stored?.revision ?? 0)) return { state: 'kept', design: parked, isParked: true };
  if (stored) return { state: 'kept', design: stored, isParked: false };
  return value === undefined ? { state: 'none' } : { state: 'broken', text: JSON.stringify(value) };
}

/**
 * Writes a copy unless the stored revision is newer than `known`, the last revision the writer saw. This keeps a suspended tab from overwriting
 * another tab's work.
 * @throws if storage is denied or full.
 */
export async function writeSaved(design: Omit<SavedDesign, 'revision'>, known: number): Promise<WriteResult> {
  const transaction = (await savedDatabase()).transaction(TABLES.kept, 'readwrite');
  const before = asSaved(await transaction.store.get(design.id))?.revision ?? 0;
  if (before > known) {
    await transaction.done;
    return undefined;
  }
  const written = { ...design, revision: known + 1 };
  await Promise.all([transaction.store.put(written, design.id), transaction.done]);
  dropParked(design.id, written.at);
  return written;
}

/** The saved baseline for changes of a design, if any. */
export async function readBase(id: string): Promise<SavedBase | undefined> {
  return asSavedBaseline(await (await savedDatabase()).get(TABLES.bases, id));
}

/** Saves the baseline for changes. */
export async function saveBase(id: string, base: SavedBase): Promise<void> {
  await (await savedDatabase()).put(TABLES.bases, base, id);
}

/**
 * All designs in this browser, including those only in local storage, newest first and damaged last.
 * @throws if the browser refuses storage.
 */
export async function listSaved(): Promise<{ readonly id: string; readonly found: LookupResult }[]> {
  const stored = (await (await savedDatabase()).getAllKeys(TABLES.kept)).map(String);
  const ids = [...new Set([...stored, ...parkedIds().filter((id) => readParked(id))])];
  const entries = await Promise.all(ids.map(async (id) => ({ id, found: await readSaved(id) })));
  const timeOf = (found: LookupResult): number => (found.state === 'kept' ? found.design.at : 0);
  return entries.toSorted((a, b) => timeOf(b.found) - timeOf(a.found));
}

/** Whether there is any design in this browser, broken or not. Throws if the browser refuses storage. */
export async function hasSaved(): Promise<boolean> {
  return (await (await savedDatabase()).count(TABLES.kept)) > 0 || parkedIds().length > 0;
}

/** Deletes a design. `dropOrphans` deletes its versions and baseline. Throws if storage is denied. */
export async function removeSaved(id: string): Promise<void> {
  await (await savedDatabase()).delete(TABLES.kept, id);
  dropParked(id);
}

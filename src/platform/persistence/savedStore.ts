import { savedDatabase, TABLES } from './database.ts';
import { allParked, dropParked } from './parked.ts';
import { asSavedBaseline, asSaved, type SavedBase, type SavedDesign } from './savedDesign.ts';

/** The result of a write: the stored copy, or undefined if another tab had written a newer revision. */
export type WriteResult = SavedDesign | undefined;

/** A saved copy. `isParked` is true if it exists only in local storage. */
export interface SavedRecord {
  readonly state: 'kept';
  /** Its revision is the one in the database, on which the next write is based. */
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
  // Read first, because a write that ends meanwhile deletes its parked copy.
  const candidates = allParked(id);
  const value: unknown = await (await savedDatabase()).get(TABLES.kept, id);
  const stored = asSaved(value);
  const parked = candidates.find((candidate) => compare(candidate, stored) === 'newer');
  if (parked) return { state: 'kept', design: { ...parked, revision: stored?.revision ?? 0 }, isParked: true };
  if (stored) return { state: 'kept', design: stored, isParked: false };
  return value === undefined ? { state: 'none' } : { state: 'broken', text: JSON.stringify(value) };
}

/** The copy in the database, whatever is parked. Throws if storage is refused. */
export async function readStored(id: string): Promise<SavedDesign | undefined> {
  return asSaved(await (await savedDatabase()).get(TABLES.kept, id));
}

/** The parked edits that `readSaved` passes over, because another tab has changed their design. Throws if storage is refused. */
export async function listOvertaken(): Promise<SavedDesign[]> {
  const overtaken: SavedDesign[] = [];
  for (const id of new Set(allParked().map((parked) => parked.id))) {
    const stored = await readStored(id);
    const unwritten = allParked(id).filter((parked) => compare(parked, stored) !== 'outdated');
    const newest = unwritten.find((parked) => compare(parked, stored) === 'newer');
    overtaken.push(...unwritten.filter((parked) => parked !== newest));
  }
  return overtaken;
}

/** How a parked copy relates to the stored one. Times do not count, because the clock can be set back. */
function compare(parked: SavedDesign, stored: SavedDesign | undefined): 'newer' | 'outdated' | 'overtaken' {
  if (!stored) return 'newer';
  if (parked.stamp && parked.stamp.page === stored.stamp?.page)
    return parked.stamp.serial > stored.stamp.serial ? 'newer' : 'outdated';
  if (parked.revision > stored.revision) return 'newer';
  return parked.text === stored.text ? 'outdated' : 'overtaken';
}

/**
 * Writes a copy unless the stored revision differs from `known`, the last revision the writer saw. This keeps a suspended tab from overwriting
 * another tab's work.
 * @throws if storage is denied or full.
 */
export async function writeSaved(design: Omit<SavedDesign, 'revision'>, known: number): Promise<WriteResult> {
  const transaction = (await savedDatabase()).transaction(TABLES.kept, 'readwrite');
  const before = asSaved(await transaction.store.get(design.id));
  if (before && before.revision !== known) {
    await transaction.done;
    return undefined;
  }
  // Once the record is replaced, these would look overtaken.
  for (const parked of allParked(design.id)) if (compare(parked, before) === 'outdated') dropParked(parked);
  const written = { ...design, revision: known + 1 };
  await Promise.all([transaction.store.put(written, design.id), transaction.done]);
  dropParked(written);
  return written;
}

/** What an action on the list changes in a saved design. */
export type SavedChange = Pick<SavedDesign, 'title' | 'text' | 'at' | 'deletedAt'>;

/**
 * Changes a design as it is saved now, and starts again if another tab writes in between. A damaged record counts as a design
 * whose text cannot be opened. Undefined if there is no such design, or if `change` returns nothing.
 * @throws if storage is denied or full.
 */
export async function changeSaved(
  id: string,
  change: (now: SavedDesign) => SavedChange | undefined,
): Promise<WriteResult> {
  const now = designOf(id, await readSaved(id));
  const changed = now && change(now);
  if (!changed) return undefined;
  const written = await writeSaved({ id, ...changed }, now.revision);
  if (written) dropParked(now);
  return written ?? changeSaved(id, change);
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
 * All designs in this browser, including those in the trash or only in local storage, newest first and damaged last.
 * @throws if the browser refuses storage.
 */
export async function listSaved(): Promise<SavedDesign[]> {
  const parked = allParked().map(({ id }) => id);
  const stored = (await (await savedDatabase()).getAllKeys(TABLES.kept)).map(String);
  const ids = [...new Set([...stored, ...parked])];
  const designs = await Promise.all(ids.map(async (id) => designOf(id, await readSaved(id)) ?? []));
  return designs.flat().toSorted((a, b) => b.at - a.at);
}

function designOf(id: string, found: LookupResult): SavedDesign | undefined {
  if (found.state === 'broken') return { id, title: '', text: found.text, revision: 0, at: 0 };
  return found.state === 'kept' ? found.design : undefined;
}

/** Whether there is any design in this browser, broken or not. Throws if the browser refuses storage. */
export async function hasSaved(): Promise<boolean> {
  return (await (await savedDatabase()).count(TABLES.kept)) > 0 || allParked().length > 0;
}

/**
 * Deletes a design for good, unless it has changed since it was read. `dropOrphans` deletes its versions and baseline. Returns
 * whether it is gone. Throws if storage is denied.
 */
export async function removeSaved(read: SavedDesign): Promise<boolean> {
  const transaction = (await savedDatabase()).transaction(TABLES.kept, 'readwrite');
  const stored = asSaved(await transaction.store.get(read.id));
  const isUnchanged = !stored || stored.revision === read.revision;
  await Promise.all([isUnchanged && transaction.store.delete(read.id), transaction.done]);
  if (isUnchanged) dropParked(read);
  return isUnchanged;
}

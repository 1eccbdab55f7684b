import { asSaved, type SavedDesign } from './savedDesign.ts';

const KEY = 'quorate-parked-';

/** What identifies a parked copy. Each page has its own for a design, so that no page overwrites the edit of another. */
type Place = Pick<SavedDesign, 'id' | 'stamp'>;

/**
 * Saves a backup ("parked") copy synchronously to local storage, because a closing page may not live to finish an IndexedDB write. If local storage
 * is full or denied, the database copy remains the newest, and it returns false.
 */
export function park(design: SavedDesign): boolean {
  try {
    localStorage.setItem(keyOf(design), JSON.stringify(design));
    return true;
  } catch {
    dropParked(design);
    return false;
  }
}

/** The parked copies of one design or of all, newest first. */
export function allParked(id?: string): SavedDesign[] {
  try {
    return Object.keys(localStorage)
      .flatMap((key) => (key.startsWith(KEY + (id ?? '')) ? (read(key) ?? []) : []))
      .filter((design) => id === undefined || design.id === id)
      .toSorted((a, b) => b.at - a.at);
  } catch {
    return [];
  }
}

/** Deletes the copy that the page of this edit has parked, unless it holds a later edit. */
export function dropParked(edit: Place): void {
  try {
    if ((read(keyOf(edit))?.stamp?.serial ?? 0) <= (edit.stamp?.serial ?? 0)) localStorage.removeItem(keyOf(edit));
  } catch {
    // Without local storage nothing was parked.
  }
}

function read(key: string): SavedDesign | undefined {
  try {
    return asSaved(JSON.parse(localStorage.getItem(key) ?? 'null'));
  } catch {
    return undefined;
  }
}

function keyOf({ id, stamp }: Place): string {
  return stamp ? `${KEY}${id}/${stamp.page}` : KEY + id;
}

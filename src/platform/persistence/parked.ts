import { asSaved, type SavedDesign } from './savedDesign.ts';

const KEY = 'quorate-parked-';

/**
 * Saves a backup ("parked") copy synchronously to local storage, because a closing page may not live to finish an IndexedDB write. If local storage
 * is full or denied, the database copy remains the newest.
 */
export function park(design: SavedDesign): void {
  try {
    localStorage.setItem(KEY + design.id, JSON.stringify(design));
  } catch {
    dropParked(design.id);
  }
}

/** The backup copy of a design in local storage, if any. */
export function readParked(id: string): SavedDesign | undefined {
  try {
    return asSaved(JSON.parse(localStorage.getItem(KEY + id) ?? 'null'));
  } catch {
    return undefined;
  }
}

/** The ids of the designs that have a backup copy in local storage. */
export function parkedIds(): string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(KEY) ? [key.slice(KEY.length)] : []));
  } catch {
    return [];
  }
}

/** Deletes the local storage copy, unless it is from after `at` (ms since 1970). */
export function dropParked(id: string, at = Number.POSITIVE_INFINITY): void {
  try {
    if ((readParked(id)?.at ?? 0) <= at) localStorage.removeItem(KEY + id);
  } catch {
    // Without local storage nothing was parked.
  }
}

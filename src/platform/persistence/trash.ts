import type { SavedDesign } from './savedDesign.ts';
import { changeSaved, removeSaved, type WriteResult } from './savedStore.ts';
import { dropOrphans } from './versions.ts';

/** How many days a deleted design stays in the trash. */
export const TRASH_DAYS = 30;

/** When a design that was deleted at this time is erased. Both are in milliseconds since 1970. */
function expiryOf(deletedAt: number): number {
  return deletedAt + TRASH_DAYS * 86_400_000;
}

/** Marks a design as deleted. It keeps its id, and so its versions and baseline. Throws if storage is denied or full. */
export function moveToTrash(id: string): Promise<WriteResult> {
  return changeSaved(id, ({ title, text, at, deletedAt = Date.now() }) => ({ title, text, at, deletedAt }));
}

/** Undefined if the design is not in the trash. Throws if storage is denied or full. */
export function takeFromTrash(id: string): Promise<WriteResult> {
  return changeSaved(id, ({ title, text, at, deletedAt }) =>
    deletedAt === undefined ? undefined : { title, text, at },
  );
}

/** Erases a design with its versions and baseline. False if it has changed since it was read. Throws if storage is denied. */
export async function erase(read: SavedDesign): Promise<boolean> {
  const isGone = await removeSaved(read);
  await dropOrphans();
  return isGone;
}

/** Erases those of the designs whose time in the trash is over, and returns the others. Throws if storage is denied. */
export async function eraseExpired(designs: readonly SavedDesign[]): Promise<SavedDesign[]> {
  const expired = designs.filter(({ deletedAt }) => deletedAt !== undefined && expiryOf(deletedAt) <= Date.now());
  for (const design of expired) await erase(design);
  return designs.filter((design) => !expired.includes(design));
}

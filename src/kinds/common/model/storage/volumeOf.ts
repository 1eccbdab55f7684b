import type { ElementId } from '#core/model/element.ts';
import type { PathContext } from '#core/storage/offer.ts';

/**
 * The ids that identify the data of some storage: its own, and for a filesystem or an export those of what holds it. A replicated
 * volume keeps its data when its disks are replaced, so they are left out.
 */
export function volumeOf(storageId: ElementId | undefined, paths: PathContext): readonly ElementId[] {
  const storage = paths.index.get(storageId);
  if (!storage) return [];
  const below = /^(?:filesystem|export)$/.test(storage.type)
    ? paths.restsOn(storage.id).flatMap((id) => volumeOf(id, paths))
    : [];
  const filerId = storage.type === 'export' && below.length === 0 ? paths.index.parentOf(storage)?.id : undefined;
  return [storage.id, ...(filerId === undefined ? below : [filerId])];
}

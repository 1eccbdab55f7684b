import { removeElements, type Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { RemoteCopy, Replica } from '../model/elements.ts';

/** A resource that is copied with its servers does not extend to the other servers of the original, whose disks are taken. */
export function fitCopies(copyIds: ReadonlySet<ElementId>, { index }: EditContext): Edit {
  const shares = [...index.all(Replica), ...index.all(RemoteCopy)].filter(({ resourceId }) => copyIds.has(resourceId));
  const moved = new Set(shares.flatMap(({ serverId, resourceId }) => (copyIds.has(serverId) ? [resourceId] : [])));
  const outside = shares.filter(
    ({ resourceId, serverId, disks }) => moved.has(resourceId) && !copyIds.has(serverId) && disks.length > 0,
  );
  return (design) =>
    removeElements(
      index.catalog,
      design,
      outside.map(({ id }) => id),
    );
}

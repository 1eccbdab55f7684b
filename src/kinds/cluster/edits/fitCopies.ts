import type { Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import type { ElementId } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { FenceDevice } from '../model/elements.ts';
import { usesReservations } from '../model/fenceMethod.ts';

/** A copied cluster does not reserve the disks of the original, which would lock its nodes out. */
export function fitCopies(copyIds: ReadonlySet<ElementId>, { index }: EditContext): Edit {
  const devices = index.all(FenceDevice).filter((device) => copyIds.has(device.clusterId) && usesReservations(device));
  return buildEdit(index.catalog, (builder) => {
    for (const device of devices) builder.patch(device, { diskIds: device.diskIds?.filter((id) => copyIds.has(id)) });
  });
}

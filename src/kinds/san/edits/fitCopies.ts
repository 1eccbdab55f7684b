import type { Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import type { ElementId } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Initiator, Lun, SanArray, SanController } from '../model/elements.ts';
import { newAdapterWwpn, newPort, newWwid } from './arrays.ts';

/** A copy has lost the WWID or WWPN of its original, which is unique to that hardware. It gets an example, as a new element does. */
export function fitCopies(copyIds: ReadonlySet<ElementId>, { index }: EditContext): Edit {
  return buildEdit(index.catalog, (builder) => {
    for (const lun of index.all(Lun))
      if (copyIds.has(lun.id) && lun.wwid === '') builder.patch(lun, { wwid: newWwid(builder.index) });
    for (const initiator of index.all(Initiator))
      if (copyIds.has(initiator.id) && initiator.wwn === '')
        builder.patch(initiator, { wwn: newAdapterWwpn(builder.index) });
    for (const one of index.all(SanController))
      if (copyIds.has(one.id) && one.port === '' && index.find(SanArray, one.arrayId)?.transport === 'fc')
        builder.patch(one, { port: newPort(builder.index, 'fc', undefined) });
  });
}

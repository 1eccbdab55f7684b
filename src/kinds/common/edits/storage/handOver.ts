import type { Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import type { ElementId } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Mount, Service } from '../../model/elements/index.ts';
import { setPreferredServer } from './mounts.ts';

/** Moves the mounts and services of servers that are about to be deleted to their first standby that remains. */
export function handOver(ids: ReadonlySet<ElementId>, { index }: EditContext): Edit {
  const successorOf = ({ id, standbyIds }: Mount | Service): ElementId | undefined =>
    ids.has(id) ? undefined : standbyIds.find((standbyId) => !ids.has(standbyId));
  return buildEdit(index.catalog, (builder) => {
    for (const serverId of ids) {
      for (const mount of builder.index.by(Mount, 'serverId', serverId)) {
        const successor = successorOf(mount);
        if (successor !== undefined) setPreferredServer(builder, mount, successor);
      }
      for (const service of builder.index.by(Service, 'serverId', serverId)) {
        const successor = successorOf(service);
        if (successor === undefined) continue;
        const standbyIds = service.standbyIds.map((id) => (id === successor ? serverId : id));
        builder.patch(service, { serverId: successor, standbyIds });
      }
    }
  });
}

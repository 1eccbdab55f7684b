import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { dataMountOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/service-apart-from-mount',
  title: 'Service and its data are on different servers',
  severity: 'error',
  remedy: 'Place the service on the server that mounts its data.',
  sources: [{ title: 'Pacemaker Explained, colocation constraints' }],
  field: 'serverId',
  appliesTo: [Service],
  check(service, { index, paths }) {
    const mount = dataMountOf(service, service.serverId, index);
    if (!mount || mount.serverId === service.serverId) return [];
    if (paths.needs(mount.sourceId).some(({ action }) => action === 'promote')) return [];
    const isThere = dataMountOf(service, mount.serverId, index) === mount;
    return [
      {
        message: `${service.name} starts on ${formatName(index, service.serverId)}, but its data in ${mount.name} is mounted on ${formatName(index, mount.serverId)}.`,
        related: [mount.id],
        fix: isThere
          ? {
              label: `Move ${service.name} to ${formatName(index, mount.serverId)}`,
              edit: moveTo(service, mount.serverId),
            }
          : undefined,
      },
    ];
  },
});

function moveTo(service: Service, serverId: ElementId): Edit {
  const standbyIds = [service.serverId, ...service.standbyIds.filter((id) => id !== serverId)];
  return (design) => patchElement(design, service.id, { serverId, standbyIds });
}

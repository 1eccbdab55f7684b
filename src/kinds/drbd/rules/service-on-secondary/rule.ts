import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { dataMountOf, Service } from '#kinds/common/index.ts';
import { Replica } from '../../model/elements.ts';
import { replicaOn } from '../../model/replicaOn.ts';
import { resourceUnder } from '../../model/resourceUnder.ts';

export const rule = defineRule({
  id: 'drbd/service-on-secondary',
  title: 'Service on a DRBD secondary',
  severity: 'error',
  remedy: 'Move the service to the server with the primary.',
  sources: [
    {
      title: "DRBD user's guide, resource roles",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-resource-roles',
    },
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
  ],
  field: 'serverId',
  appliesTo: [Service],
  originFields: ['drbd-replica.role'],
  check(service, { index }) {
    const mount = dataMountOf(service, service.serverId, index);
    const resource = resourceUnder(mount?.sourceId, index);
    const replica = resource && replicaOn(service.serverId, resource.id, index);
    if (resource?.mode !== 'single-primary' || replica?.role !== 'secondary') return [];
    const primary = index
      .by(Replica, 'resourceId', resource.id)
      .find(({ role, serverId }) => role === 'primary' && service.standbyIds.includes(serverId));
    return [
      {
        message: `${service.name} runs on ${formatName(index, service.serverId)}, where ${resource.name} is secondary, so its data cannot be accessed.`,
        related: [replica.id],
        fix: primary && {
          label: `Move the service to ${formatName(index, primary.serverId)}`,
          edit: moveHome(service, primary.serverId),
        },
      },
    ];
  },
});

function moveHome(service: Service, serverId: ElementId): Edit {
  const standbyIds = [service.serverId, ...service.standbyIds.filter((id) => id !== serverId)];
  return (design) => patchElement(design, service.id, { serverId, standbyIds });
}

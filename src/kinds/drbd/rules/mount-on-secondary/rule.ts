import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '#kinds/common/index.ts';
import { Replica } from '../../model/elements.ts';
import { replicaOn } from '../../model/replicaOn.ts';
import { resourceUnder } from '../../model/resourceUnder.ts';

export const rule = defineRule({
  id: 'drbd/mount-on-secondary',
  title: 'Mount on a DRBD secondary',
  severity: 'error',
  remedy: 'Move the mount to the server with the primary, or make the local replica primary.',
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
  appliesTo: [Mount],
  originFields: ['drbd-replica.role'],
  check(mount, { index }) {
    const resource = resourceUnder(mount.sourceId, index);
    const replica = resource && replicaOn(mount.serverId, resource.id, index);
    if (resource?.mode !== 'single-primary' || replica?.role !== 'secondary') return [];
    const primary = index
      .by(Replica, 'resourceId', resource.id)
      .find(({ role, serverId }) => role === 'primary' && mount.standbyIds.includes(serverId));
    return [
      {
        message: `${mount.name} is mounted on ${formatName(index, mount.serverId)}, where ${resource.name} is secondary and cannot be accessed.`,
        related: [replica.id],
        fix: primary && {
          label: `Move the mount to ${formatName(index, primary.serverId)}`,
          edit: moveHome(mount, primary.serverId),
        },
      },
    ];
  },
});

function moveHome(mount: Mount, serverId: ElementId): Edit {
  const standbyIds = [mount.serverId, ...mount.standbyIds.filter((id) => id !== serverId)];
  return (design) => patchElement(design, mount.id, { serverId, standbyIds });
}

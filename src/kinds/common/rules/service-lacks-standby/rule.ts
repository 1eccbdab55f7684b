import { patchElement } from '#core/edits/edit.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { groupOf } from '../../model/services/serviceGroups.ts';

export const rule = defineRule({
  id: 'common/service-lacks-standby',
  title: 'Service moves to a server that is not prepared for it',
  severity: 'warning',
  remedy: 'Add the server to the standby servers of the service, or remove it from those of the mount.',
  sources: [{ title: 'Pacemaker Explained, groups' }],
  appliesTo: [Service],
  check(service, { index }) {
    const group = groupOf(service.id, index);
    const [mount] = group?.mounts ?? [];
    const missing = group?.serverIds.filter((id) => !candidateServersOf(service).includes(id)) ?? [];
    if (!mount || missing.length === 0 || service.standbyIds.length === 0) return [];
    const names = formatNames(missing.map((id) => index.get(id)));
    const standbyIds = [...service.standbyIds, ...missing];
    return [
      {
        message: `${service.name} moves with ${mount.name}, which can fail over to ${names}. The bundle does not prepare ${service.name} there.`,
        related: [mount.id, ...missing],
        alternatives: [
          {
            label: `Add ${names} to the standby servers of ${service.name}`,
            edit: (design) => patchElement(design, service.id, { standbyIds }),
          },
        ],
      },
    ];
  },
});

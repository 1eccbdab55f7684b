import { byName, formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf } from '../../model/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { findConflictingService } from '../../model/findConflictingService.ts';

export const rule = defineRule({
  id: 'common/services-share-a-unit',
  title: 'Two services share a systemd unit',
  severity: 'error',
  remedy: 'Run services of the same type on separate servers, including their standby servers, or delete one of them.',
  sources: [{ title: 'Pacemaker Explained, systemd resources and multiple-active' }, { title: 'systemd.unit(5)' }],
  field: 'serverId',
  appliesTo: [Service],
  check(service, { index }) {
    for (const { id: serverId } of byName(candidateServersOf(service).flatMap((id) => index.get(id) ?? []))) {
      const rival = findConflictingService(service, serverId, index);
      if (!rival) continue;
      const { service: other, shared } = rival;
      const message = `${service.name} and ${other.name} would both use ${shared} on ${formatName(index, serverId)}.`;
      return [{ message, related: [other.id, serverId] }];
    }
    return [];
  },
});

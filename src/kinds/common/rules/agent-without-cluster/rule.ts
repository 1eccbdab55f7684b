import { managerOn } from '#core/resources/managerOn.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { noClusterCause } from '../../model/servers/causes.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { isConfigured } from '../../model/services/configuredServices.ts';
import { leaveToOtherSoftware } from '../../model/services/otherFailover.ts';

export const rule = defineRule({
  id: 'common/agent-without-cluster',
  title: 'OCF agent without a cluster',
  severity: 'warning',
  remedy:
    'Add the server to a cluster, or run the service as a systemd unit. If other software starts it, set “Failed over by”.',
  sources: [{ title: 'Pacemaker Explained, resource standards' }],
  appliesTo: [Service],
  check(service, { index, managers }) {
    const { agent } = workloadOf(service, index.design.targetOs);
    if (agent === undefined || !isConfigured(service) || managerOn(service.serverId, managers)) return [];
    const message = `${service.name} runs through an OCF agent, but ${formatName(index, service.serverId)} is not in a cluster, so nothing starts it.`;
    return [
      {
        message,
        related: [service.serverId],
        cause: noClusterCause(candidateServersOf(service)),
        suggestions: leaveToOtherSoftware([service]),
        gestures: [{ drop: { new: 'cluster' }, to: service.serverId }],
      },
    ];
  },
});

import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { workloadOf } from '../../model/presets/workload.ts';

export const rule = defineRule({
  id: 'common/service-parameters-unused',
  title: 'Agent parameters without an OCF agent',
  severity: 'warning',
  remedy: 'Enter the OCF agent of the service, or remove its parameters.',
  sources: [{ title: 'Pacemaker Explained, systemd resources' }],
  appliesTo: [Service],
  check(service, { index }) {
    const { agent, daemon } = workloadOf(service, index.design.targetOs);
    if (agent !== undefined || daemon === undefined || !service.parameters?.length) return [];
    return [{ message: `${service.name} runs as the systemd unit ${daemon}, so its agent parameters have no effect.` }];
  },
});
